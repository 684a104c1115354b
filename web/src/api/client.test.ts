import { expect, test } from "vitest";
import { api, idempotent } from "./client";

test("PUT and DELETE leave as POST, with their key and body", async () => {
  const sent: unknown[] = [];
  const fetch = async (r: Request) => {
    sent.push([r.method, r.headers.get("X-HTTP-Method-Override"), r.headers.get("Idempotency-Key"), await r.text()]);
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
