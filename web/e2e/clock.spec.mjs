// The virtual clock, and a visitor of the demo who types no password.
import assert from "node:assert/strict";
import { it } from "node:test";
import { enter, serving } from "./browser.mjs";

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
      await page.getByRole("heading", { name: /^已快进 3 天/ }).waitFor();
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

it("lets a visitor finish an admission, and see a reminder go out", () =>
  visit("wide", async (page) => {
    const enterBy = async (words) => {
      await page.context().clearCookies();
      await page.goto("/");
      await page.getByRole("button", { name: words }).click();
    };
    await enterBy("Start an approval");
    await page.locator(".demo-note", { hasText: "The form is filled in" }).waitFor();
    await page.locator("main form [type=submit]").click();
    await page.waitForURL("**/cases/*");
    const path = new URL(page.url()).pathname;

    await enterBy("watch the reminders");
    await page.getByRole("button", { name: /^快进到下一个期限/ }).click();
    await page.locator(".demo-note", { hasText: "1 newly late" }).getByRole("link", { name: "社区图书角选址" }).click();

    const strip = page.locator(".demo-strip[aria-busy=false]");
    const read = () => page.request.get(`/api/v1${path}`).then((answer) => answer.json());
    while (!(await read()).case.closed_at) {
      const next = strip.getByRole("button", { name: /身份继续$|^快进到/ });
      const words = await next.innerText();
      await next.click();
      if (words.startsWith("快进到")) {
        await page.locator(".demo-note").getByRole("button", { name: "关闭演练提示" }).click();
        await page.getByRole("button", { name: words }).waitFor({ state: "detached" });
      } else {
        await page.locator(".answer").first().click();
        await page.locator(".act textarea").last().fill("按计划办理。");
        await page.locator(".act [type=submit]").click();
        await page.locator(".act").waitFor({ state: "detached" });
      }
    }
    assert.equal((await read()).case.state, "completed");
  }));
