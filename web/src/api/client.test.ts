import { expect, test } from "vitest";
import { api, idempotent } from "./client";

test("PUT and DELETE leave as POST, with their key and body", async () => {
  const sent: unknown[] = [];
  const fetch = async (r: Request) => {
    expect(r.headers.has("X-HTTP-Method-Override")).toBe(false);
    sent.push([
      r.method,
      new URL(r.url).searchParams.get("http_method"),
      r.headers.get("Idempotency-Key"),
      await r.text(),
    ]);
    return Response.json({});
  };
  const local = { baseUrl: "http://localhost", fetch };
  await api.PUT("/api/v1/session/post", { ...local, params: { header: idempotent("k") }, body: { post: "p" } });
  await api.DELETE("/api/v1/sso/session", local);
  await api.GET("/api/v1/session", local);
  expect(sent).toEqual([
    ["POST", "PUT", "k", '{"post":"p"}'],
    ["POST", "DELETE", null, ""],
    ["GET", null, null, ""],
  ]);
});

test.each([
  ["<html>403 Forbidden</html>", "网关或防火墙"],
  ['{"code":"AccessDenied","detail":"blocked"}', "网关或防火墙"],
  ['{"status":403,"code":"poll.persons","detail":"只有审计可以查看。"}', "只有审计"],
])("a 403 with the body %s says who has refused", async (body, message) => {
  const fetch = async () => new Response(body, { status: 403 });
  await expect(api.GET("/api/v1/session", { baseUrl: "http://localhost", fetch })).rejects.toThrow(message);
});
