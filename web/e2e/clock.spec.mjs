// The virtual clock of a demonstration or a training district.
import assert from "node:assert/strict";
import { it } from "node:test";
import { enter, serving, told } from "./browser.mjs";
import { Play, sample } from "./play.mjs";

const at = serving();

// A jump's last requests can outlive its test. On a shared page they would find no session, and send the next user to the login page.
const visit = (size, work) => at.visit(size, work, { own: true });

for (const [size, day, shown] of [
  ["wide", "2026-09-10", "9月10日"],
  ["phone", "2026-09-13", "9月13日"],
]) {
  it(`jumps to a chosen day on a ${size} screen`, () =>
    visit(size, async (page) => {
      await enter(page, "sq0101.tao");
      await page.getByTitle("选择快进日期").click();
      await page.getByRole("textbox", { name: "快进目标日期" }).fill(day);
      await page.getByRole("button", { name: "快进 3 天" }).click();
      await told(page, "时间已快进到");
      await page.locator(".demo-time", { hasText: shown }).waitFor();
    }));
}

it("stops on the way to a mistyped year", () =>
  visit("wide", async (page) => {
    await enter(page, "sq0101.tao");
    await page.getByTitle("选择快进日期").click();
    await page.getByRole("textbox", { name: "快进目标日期" }).fill("2027-09-14");
    await page.getByRole("button", { name: "快进 366 天" }).click();
    await page.getByRole("button", { name: "停止快进" }).click();
    await page.getByRole("button", { name: /^快进一天/ }).waitFor();
    assert.match(await page.locator(".demo-time").innerText(), /演练 (9|10)月/);
  }));

it("goes to the morning after the next deadline", () =>
  visit("wide", async (page) => {
    const play = new Play(at.url);
    await play.ask("tjj.sun", "POST", "/cases", {
      kind: "admission",
      form: { ...sample, start: "2027-01-11", end: "2027-01-29" },
    });
    await enter(page, "office.qian");
    await page.reload(); // the page knows the new deadline at once
    await page.getByRole("button", { name: /^快进到下一个期限/ }).click();
    await told(page, "09:05");
  }));
