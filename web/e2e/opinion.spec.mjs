// A half-written opinion survives a reload, and an answer whose reply is lost takes effect once.
import assert from "node:assert/strict";
import { it } from "node:test";
import { enter, serving } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

it("keeps the opinion and its answer over a reload and a lost reply", () =>
  at.visit("wide", async (page) => {
    const number = await play.file();
    const { tasks } = await play.ask("office.qian", "GET", `/cases/${number}`);
    const text = "请写明依据的文号。";
    const isKept = async () => {
      assert.equal(await page.locator("#opinion").inputValue(), text);
      await page.locator(".answer:has(input:checked)", { hasText: "补正" }).waitFor();
    };
    await enter(page, "office.qian", `/desk?task=${tasks[0].id}`);
    await page.locator("#opinion").fill(text); // before an answer is chosen
    await page.locator(".answer", { hasText: "补正" }).click();
    await page.reload();
    await isKept();

    await page.route("**/actions", (route) => route.abort());
    await page.locator(".act-buttons .ant-btn-primary").click();
    await page.getByText("您填写的意见已保留在上方。").waitFor();
    await page.unrouteAll();
    await page.reload();
    await isKept();

    await page.route("**/actions", (route) => route.fetch().then(() => route.abort()));
    await page.locator(".act-buttons .ant-btn-primary").click();
    await page.getByText("您已办理：退回申请单位补正").waitFor();
    await page.locator("#opinion").waitFor({ state: "detached" });
    const done = await play.ask("office.qian", "GET", `/cases/${number}`);
    assert.deepEqual(
      done.tasks.filter((t) => t.state === "done").map((t) => t.opinion),
      [text],
    );
  }));
