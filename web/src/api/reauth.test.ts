import { afterEach, expect, test, vi } from "vitest";
import { api, idempotent } from "./client";
import { onReauthNeeded, type ReauthMethod } from "./reauth";

afterEach(() => vi.unstubAllGlobals());

/** A server that wants a proof until it has one, and what it was sent. */
function server() {
  const at = { proven: false, sent: [] as string[] };
  vi.stubGlobal("fetch", async (request: Request) => {
    at.sent.push(`${request.headers.get("Idempotency-Key")} ${await request.text()}`);
    return at.proven
      ? Response.json({})
      : Response.json({ status: 403, code: "proof.code", detail: "请输入动态口令。" }, { status: 403 });
  });
  return at;
}

const rename = () =>
  api.PUT("/api/v1/users/{id}", {
    baseUrl: "http://localhost",
    params: { header: idempotent("the-key-of-this-one"), path: { id: "li" } },
    body: { name: "示例-李四" },
  });

test("what cannot be undone is sent again as it was, once the person has shown who he is", async () => {
  const at = server();
  const asked: ReauthMethod[] = [];
  const forget = onReauthNeeded(async (proof) => {
    asked.push(proof);
    at.proven = true;
    return true;
  });
  await rename();
  forget();
  expect(asked).toEqual(["code"]);
  expect(at.sent).toHaveLength(2);
  expect(new Set(at.sent)).toEqual(new Set(['the-key-of-this-one {"name":"示例-李四"}']));
});

test("who would rather not is told what was refused", async () => {
  const at = server();
  const forget = onReauthNeeded(async () => false);
  await expect(rename()).rejects.toThrow("请输入动态口令。");
  forget();
  expect(at.sent).toHaveLength(1);
});
