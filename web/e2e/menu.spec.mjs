// The menu: whoever may open a page reaches it, at the desk and from the bottom of a phone.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { violations } from "./access.mjs";
import { byMenu, enter, overflow, serving, shot } from "./browser.mjs";

/** One account of each post. */
let posts;

const at = serving(async (url) => {
  const accounts = await (await fetch(`${url}/api/v1/demo/accounts`)).json();
  posts = [...new Map(accounts.map((a) => [a.role_name, a.login]))];
  assert.ok(posts.length > 10, "the demonstration has people in most posts");
});

const menu = (page, name = "主菜单") => page.getByRole("navigation", { name, exact: true });
const current = (page, name) => menu(page, name).locator("[aria-current]");
const paths = (nav) => nav.getByRole("link").evaluateAll((all) => all.map((a) => a.getAttribute("href")));

/** Waits for the page that a menu has opened. */
async function shown(page) {
  await page.locator("main:not([aria-busy=true]) h1").first().waitFor();
  assert.ok((await overflow(page)) <= 0, `${page.url()} is wider than the screen`);
}

describe("the menu", () => {
  it("has four entries for everybody, and all fit the narrowest phone", () =>
    at.visit("phone", async (page) => {
      await page.setViewportSize({ width: 320, height: 640 });
      for (const [role, login] of posts) {
        await enter(page, login);
        assert.equal(await menu(page).locator(".entry").count(), 4, role);
        const last = await menu(page).locator(".entry").last().boundingBox();
        assert.ok(last.x + last.width <= 320.5, role);
      }
    }));

  for (const [login, reached] of [
    ["ops.bai", { 运行监控: "/ops", 清单和台账: "/lists" }],
    ["admin.shui", { 管理: "/admin/setup" }],
    ["jd01.jin", { 发起事项: "/launch", 办件: "/cases", 公告: "/notices" }],
  ]) {
    it(`leads ${login} to each page on a phone`, () =>
      at.visit("phone", async (page) => {
        await enter(page, login);
        await shot(page, `menu-${login}`);
        assert.deepEqual(await violations(page), []);
        const views = page.locator("nav.views");
        for (const [entry, path] of Object.entries(reached)) {
          await byMenu(page, entry);
          await page.waitForURL(`**${path}`);
          await shown(page);
          for (const view of await paths(views)) {
            await views.locator(`a[href="${view}"]`).click();
            await views.locator(`a[href="${view}"][aria-current]`).waitFor();
            await shown(page);
          }
        }
      }));
  }

  it("marks the entry and the view of an address", () =>
    at.visit("wide", async (page) => {
      await enter(page, "admin.shui", "/admin/connections");
      assert.equal(await current(page).innerText(), "管理");
      assert.equal(await current(page, "管理").innerText(), "系统对接");
      await page.getByRole("tab", { name: "对外发送", selected: true }).waitFor();
      assert.deepEqual(await violations(page), []);
      await byMenu(page, "清单和台账", "台账");
      await page.waitForURL("**/registers");
    }));

  it("leads an operator on to the pages behind 运行监控", () =>
    at.visit("phone", async (page) => {
      await enter(page, "ops.bai");
      for (const [name, path] of [
        ["系统健康", "/ops/health"],
        ["各环节在办件", "/ops?flow="],
      ]) {
        await byMenu(page, "运行监控");
        await page.getByRole("link", { name }).click();
        await page.waitForURL(`**${path}**`);
        await page.locator("main h1").first().waitFor();
        assert.ok((await overflow(page)) <= 0, `${path} is wider than a phone`);
        assert.equal(await current(page).innerText(), "更多");
      }
    }));

  it("does not move for whoever wants no motion", () =>
    at.visit("phone", async (page) => {
      const moving = () =>
        page.evaluate(() => {
          const styles = [...document.querySelectorAll("*")].flatMap((e) =>
            [null, "::before", "::after"].map((p) => getComputedStyle(e, p)),
          );
          return styles.filter((s) => s.animationName !== "none" || /[1-9]/.test(s.transitionDuration)).length;
        });
      await enter(page, "sq0101.tao");
      await page.getByRole("button", { name: /打开菜单/ }).click();
      await page.getByRole("menu").waitFor();
      assert.equal(await moving(), 0);
      await page.emulateMedia({ reducedMotion: "no-preference" });
      assert.ok((await moving()) > 0, "the control");
      await page.emulateMedia({ reducedMotion: "reduce" });
      await page.keyboard.press("Escape");
      await page.getByRole("menu").waitFor({ state: "hidden" });
    }));
});

it("a visit fails on an answer of 500 and on a missing asset, and not on a refusal", async () => {
  const asking = (path, status) =>
    at.visit(
      "wide",
      async (page) => {
        await page.goto("/v");
        await page.route(`**${path}`, (route) => route.fulfill({ status }));
        const said = page.waitForEvent("console");
        await page.evaluate((p) => fetch(p).then(() => {}), path);
        await said;
      },
      { own: true },
    );
  await assert.rejects(asking("/api/v1/clock", 500), /the page made errors/);
  await assert.rejects(asking("/assets/gone.js", 404), /the page made errors/);
  await asking("/api/v1/clock", 403);
});
