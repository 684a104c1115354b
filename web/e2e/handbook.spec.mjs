// The handbook inside the product: it opens at the chapter of the screen, is searched, and fits a phone and a sheet of paper.
import assert from "node:assert/strict";
import { it } from "node:test";
import { both } from "./access.mjs";
import { enter, serving } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

const title = (page, name) => page.getByRole("heading", { name, exact: true });

/** Follows a link that opens a tab, and returns that tab. */
async function follow(page, link) {
  const [tab] = await Promise.all([page.context().waitForEvent("page"), link.click()]);
  return tab;
}

it("opens at the procedure of a case, with its pictures", () =>
  at.visit("wide", async (page) => {
    await enter(page, "tjj.sun", `/cases/${await play.file()}`);
    const tab = await follow(page, page.locator("header.top").getByRole("link", { name: "手册" }));
    await title(tab, "申请社区工作准入").waitFor();
    await tab
      .locator("main img")
      .first()
      .evaluate((picture) => picture.decode());
    await both(tab, "handbook-guide");
    await tab.close();
  }));

it("has a chapter for every built-in procedure", () =>
  at.visit(
    "wide",
    async (page) => {
      await page.goto("/handbook");
      const procedures = await play.ask("jd01.jin", "GET", "/procedures");
      const kinds = procedures.map(({ kind }) => kind).filter((kind) => !kind.startsWith("xw-"));
      assert.ok(kinds.length > 10);
      for (const kind of kinds) {
        await page.evaluate((to) => {
          history.pushState(null, "", to);
          dispatchEvent(new PopStateEvent("popstate"));
        }, `/handbook?for=/launch/${kind}`);
        await page.waitForURL(/\/handbook\/./);
        await page.locator(".handbook-text").waitFor();
        assert.doesNotMatch(decodeURI(page.url()), /cases#发起事项$/, kind);
      }
    },
    { own: true },
  ));

it("is searched without signing in, and prints without its frame", () =>
  at.visit(
    "wide",
    async (page) => {
      await page.goto("/handbook");
      await title(page, "使用手册").waitFor();
      await both(page, "handbook-contents");
      await page.getByLabel("搜索手册").fill("怎么录入计票单");
      const hit = page.getByRole("link", { name: "投票和计票 › 录入计票单" });
      await hit.waitFor();
      await both(page, "handbook-search");
      await hit.click();
      const heading = title(page, "录入计票单");
      await heading.waitFor();
      await page.waitForFunction(() => scrollY > 0);
      const { y } = await heading.boundingBox();
      assert.ok(y >= 56 && y < 200, `the heading stands at ${y}`);
      await both(page, "handbook-chapter");

      await page.emulateMedia({ media: "print" });
      assert.equal(await page.locator("header:visible, nav:visible").count(), 0);
      assert.ok(await heading.isVisible());
    },
    { own: true },
  ));
