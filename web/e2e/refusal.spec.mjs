// A community refuses its street's work, the street objects, and the office sets the refusal aside.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { both } from "./access.mjs";
import { enter, serving } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
let number;
const at = serving(async (url) => {
  play = new Play(url);
});

describe("a refusal of work", () => {
  it("shows near matches above the button on a phone, and takes the own street as who handed the work down", () =>
    at.visit("phone", async (page) => {
      await enter(page, "sq0101.tao", "/launch/refusal");
      await page.getByLabel("被布置的工作").fill("让居民下载反诈APP");
      await page
        .locator("form")
        .getByText(/与.*负面清单「.*相近/)
        .waitFor();
      await page.getByLabel("布置单位").fill("街道");
      await page.locator(".ant-select-item-option").first().waitFor();
      assert.equal(await page.locator(".ant-select-item-option").count(), 1);
      await page.locator(".ant-select-item-option").click();
      assert.equal(await page.getByText(/未发现问题|未找到/).count(), 0);
      const ground = page.getByRole("radio", { name: "不在清单，也未经准入" });
      assert.equal(await ground.isChecked(), false);
      await ground.check();
      await both(page, "refusal-form");

      await page.getByRole("button", { name: "拒绝并出具回执" }).click();
      await page.waitForURL("**/cases/*");
      number = new URL(page.url()).pathname.split("/").at(-1);
    }));

  it("lets the street object", () =>
    at.visit("wide", async (page) => {
      await enter(page, "jd01.jin", "/desk");
      await page.getByText("拒绝：让居民下载反诈APP").first().waitFor();
      await both(page, "refusal-desk");
      await page.goto(new URL(`/cases/${number}`, page.url()).href);
      await page.getByRole("button", { name: "办理：答复社区拒绝" }).click();
      await page.getByRole("dialog").getByText("提出异议", { exact: true }).first().waitFor();
      await both(page, "refusal-response");
      const { tasks } = await play.ask("jd01.jin", "GET", `/cases/${number}`);
      const objection = { action: "answer", answer: "dispute", opinion: "属于反诈宣传。" };
      await play.ask("jd01.jin", "POST", `/tasks/${tasks[0].id}/actions`, objection);
    }));

  it("is set aside under 更多, which the ledger and the public check then say", () =>
    at.visit("wide", async (page) => {
      await enter(page, "office.qian", `/cases/${number}`);
      await page.getByRole("button", { name: "更多" }).click();
      await page.getByRole("menuitem", { name: "撤销拒绝" }).click();
      await page.getByRole("dialog").getByRole("textbox").fill("该项工作在协助清单内。");
      await page.getByRole("dialog").getByRole("button", { name: "撤销拒绝" }).click();
      await page.getByText("撤销理由：该项工作在协助清单内。").waitFor();
      await both(page, "refusal-set-aside");

      await page.goto(new URL("/burden", page.url()).href);
      const count = page.getByRole("button", { name: "合计：已被撤销 1 件" });
      await count.scrollIntoViewIfNeeded();
      await both(page, "refusal-ledger");
      await count.click();
      await page.locator(".burden-cases li").filter({ hasText: number }).waitFor();

      const events = await play.ask("office.qian", "GET", `/cases/${number}/events`);
      await page.goto(new URL("/gs/receipt", page.url()).href);
      await page.getByLabel("回执编号").fill(number);
      await page.getByLabel("核对码").fill(events.find((e) => e.type === "receipt.issued").hash.slice(0, 16));
      await page.getByRole("button", { name: "查验" }).click();
      await page.getByText(/撤销，不再有效/).waitFor();
      await both(page, "refusal-check");
    }));
});
