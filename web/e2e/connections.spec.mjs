// An administrator registers another system and designs a procedure that calls it and waits for it. The system is a local server.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { after, describe, it } from "node:test";
import { seen } from "./access.mjs";
import { choose, enter, serving, shot, sizes } from "./browser.mjs";
import { Play } from "./play.mjs";

let status = 200;
const received = [];
const receiver = createServer(async (request, response) => {
  received.push({ id: request.headers["webhook-id"], body: await json(request) });
  response.writeHead(status).end();
}).unref();
await once(receiver.listen(0, "127.0.0.1"), "listening");
const origin = `http://127.0.0.1:${receiver.address().port}`;

let play;
let base;
const at = serving(
  async (url) => {
    base = url;
    play = new Play(url);
  },
  { env: { GONGZHI_WEBHOOK_HOSTS: `${origin}, 127.0.0.1/32` } },
);

const button = (within, words) => within.getByRole("button", { name: words, exact: typeof words === "string" });

describe("外部系统", () => {
  let kind;
  after(() => receiver.close());

  it("is registered, tested and put into a procedure", async () => {
    const { unit } = (await play.ask("jd01.jin", "GET", "/session")).active;
    const account = { code: "platform", name: "城运平台", unit, responsible: "jd01.jin", scopes: ["tasks:answer"] };
    await play.ask("admin.shui", "POST", "/service-accounts", account);
    ({ kind } = await play.ask("admin.shui", "POST", "/definitions", { template: "simple" }));
    await at.visit("wide", async (page) => {
      await enter(page, "admin.shui", "/admin/connections");
      await button(page, "登记外部系统").click();
      await page.getByLabel("名称").fill("城运平台");
      await page.getByLabel("接收地址").fill(`${origin}/orders`);
      await choose(page, page.getByLabel("答复账号"), "城运平台");
      await shot(page, "connections-form");
      await button(page, /^保\s?存$/).click();
      assert.match(await page.getByRole("textbox", { name: "签名密钥" }).inputValue(), /^whsec_/);
      await button(page, "我已保存").click();
      await button(page, "测试城运平台").click();
      await page.getByText("对方已收到测试消息").waitFor();
      await seen(page, "connections");

      await enter(page, "admin.shui", `/definitions/${kind}`);
      await page.getByRole("tab", { name: "办理步骤" }).click();
      await button(page, "在第 1 步之后添加步骤").click();
      await page.locator(".def-adding summary").click();
      await button(page, /^发送至外部系统 /).click();
      await page.getByRole("combobox", { name: "发送的字段" }).click();
      await page.locator(".ant-select-dropdown:visible .ant-select-item-option", { hasText: "申请事项" }).click();
      await page.keyboard.press("Escape");
      await page.getByText("将办件编号和「申请事项」发送至「城运平台」").first().waitFor();
      await shot(page, "connections-call");
      await button(page, "在第 2 步之后添加步骤").click();
      await page.locator(".def-adding summary").click();
      await button(page, /^等待外部系统答复 /).click();
      await page
        .getByRole("list", { name: "预演记录" })
        .getByText(/「等待处理结果」/)
        .first()
        .waitFor();
      await page.locator(".def-side[aria-busy=false]").getByText("检查通过").waitFor();
      await seen(page, "connections-stage");
      await button(page, "发布…").click();
      await button(page, "提请复核").click();
      await page.getByText("待复核", { exact: true }).waitFor();
    });
    const { revision } = await play.ask("ops.bai", "GET", `/definitions/${kind}`);
    await play.ask("ops.bai", "POST", `/definitions/${kind}/review`, { revision, agree: true });
  });

  it("gets the case once it accepts it again, and reports the result", async () => {
    const { number } = await play.ask("sq0101.tao", "POST", "/cases", {
      kind,
      form: { matter: "修路灯", reason: "不外传" },
    });
    status = 401;
    await play.answer("jd01.jin", number, "review", "agree");
    await at.visit("phone", async (page) => {
      await enter(page, "jd01.shao", `/cases/${number}`);
      await page.getByText("处理未送达「城运平台」的内容").first().waitFor();
      await shot(page, "connections-failed");
      status = 200;
      await page
        .getByText(/^等待 城运平台/)
        .first()
        .waitFor({ timeout: 60_000 });
      await page.setViewportSize(sizes.wide);
      await shot(page, "connections-waiting");

      const { token } = await play.ask("jd01.jin", "POST", "/service-accounts/platform/tokens", {});
      const headers = {
        Authorization: `Bearer ${token}`,
        "Content-Type": "application/json",
        "Idempotency-Key": randomUUID(),
      };
      const { items } = await (await fetch(`${base}/api/v1/tasks?box=todo`, { headers })).json();
      const body = JSON.stringify({ action: "answer", answer: "done" });
      assert.ok(
        (await fetch(`${base}/api/v1/tasks/${items[0].task.id}/actions`, { method: "POST", headers, body })).ok,
      );
      await page
        .getByText(/^等待 城运平台/)
        .first()
        .waitFor({ state: "detached" });
      assert.equal((await play.ask("jd01.jin", "GET", `/cases/${number}`)).case.result, "已同意");
    });
    const calls = received.filter((r) => r.body.type === "case.call");
    assert.ok(calls.length > 1);
    assert.equal(new Set(calls.map((c) => c.id)).size, 1);
    assert.deepEqual(
      calls[0].body.data.fields.map((f) => f.text),
      ["修路灯"],
    );
  });
});
