// An administrator creates a service account. Its responsible person, on a phone, issues a token and subscribes a local server.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { after, describe, it } from "node:test";
import { seen } from "./access.mjs";
import { chooseUnit, enter, find, serving, shot, told } from "./browser.mjs";

let status = 503;
const receiver = createServer((_, response) => response.writeHead(status).end()).unref();
await once(receiver.listen(0, "127.0.0.1"), "listening");
const origin = `http://127.0.0.1:${receiver.address().port}`;

let base;
const at = serving(
  async (url) => {
    base = url;
  },
  { env: { GONGZHI_WEBHOOK_HOSTS: `${origin}, 127.0.0.1/32` } },
);

// antd puts a space between two characters.
const press = (within, words) =>
  within
    .getByRole("button", { name: new RegExp(`^${[...words].join("\\s?")}$`) })
    .last()
    .click();

describe("对接系统", () => {
  after(() => receiver.close());

  it("is created by the administrator", () =>
    at.visit("wide", async (page) => {
      await enter(page, "admin.shui", "/admin/systems");
      await press(page, "新建对接系统");
      const form = page.getByRole("dialog");
      await form.getByLabel("名称").fill("12345 热线");
      await form.getByLabel("代码").fill("hotline");
      await chooseUnit(page, form.getByRole("combobox", { name: "所属单位" }), "区城运中心");
      await find(page, form.getByLabel("负责人"), "叶运");
      await form.getByRole("checkbox", { name: /^发起办件/ }).check();
      await form.getByLabel("可发起的事项").fill("我要报事");
      await page.locator(".ant-select-dropdown:visible .ant-select-item-option", { hasText: "我要报事" }).click();
      await form.getByLabel("名称").click();
      await shot(page, "systems-form");
      await press(form, "保存");
      await page.getByText("暂无可用令牌").waitFor();
      await seen(page, "systems-admin");
    }));

  it("gets its token and its subscription from the responsible person", () =>
    at.visit("phone", async (page) => {
      await enter(page, "cy.ye", "/account");
      await page.getByRole("link", { name: "令牌和订阅" }).click();
      await press(page, "签发令牌");
      await press(page.getByRole("dialog"), "签发");
      const headers = { Authorization: `Bearer ${await page.locator(".system-secret").textContent()}` };
      await shot(page, "systems-token");
      await press(page, "我已保存");
      assert.equal((await fetch(`${base}/api/v1/cases`, { headers })).status, 200);

      await press(page, "新建订阅");
      await page.getByLabel("接收地址").fill(`${origin}/events`);
      await press(page.getByRole("dialog"), "保存");
      await press(page, "我已保存");
      await seen(page, "systems-own");

      await press(page, "吊销");
      await press(page.locator(".ant-popconfirm"), "吊销");
      await told(page, "已吊销");
      assert.equal((await fetch(`${base}/api/v1/cases`, { headers })).status, 401);

      await press(page, "推送记录");
      await press(page, "发送测试事件");
      await page.getByText("对方返回 503", { exact: true }).waitFor();
      status = 200;
      await press(page, "重发");
      await page.getByText("已送达").waitFor();
      await seen(page, "systems-log");
    }));
});
