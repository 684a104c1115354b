// The page of every case of the demonstration says what it is about and who is awaited, and is short.
import assert from "node:assert/strict";
import { it } from "node:test";
import { both } from "./access.mjs";
import { enter, go, serving } from "./browser.mjs";
import { recorded } from "./case.mjs";
import { Play } from "./play.mjs";

const tallest = 1800;

let play;
let cases;
const at = serving(
  async (url) => {
    play = new Play(url);
    ({ items: cases } = await play.ask("audit.dou", "GET", "/cases?limit=200"));
  },
  { flags: ["--past"] },
);

/** Of each procedure, the open and the closed case with the most events. */
function largestCases() {
  const bySize = cases.toSorted((a, b) => a.seq - b.seq);
  return [...new Map(bySize.map((c) => [`${c.kind} ${Boolean(c.closed_at)}`, c])).values()];
}

/** Waits until the page has made no request and kept its height for a few frames, and returns that height. */
function settledHeight(page) {
  return page.evaluate(async () => {
    performance.clearResourceTimings();
    const measure = () => `${document.documentElement.scrollHeight} ${performance.getEntriesByType("resource").length}`;
    for (let calm = 0, last = ""; calm < 8;) {
      await new Promise(requestAnimationFrame);
      calm = measure() === last && !document.querySelector("main [aria-busy=true]") ? calm + 1 : 0;
      last = measure();
    }
    return document.documentElement.scrollHeight;
  });
}

/** The elements of the page that scroll vertically by themselves. */
function innerScrollers(page) {
  return page.evaluate(() =>
    [...document.querySelectorAll("main *")]
      .filter((e) => e.scrollHeight > e.clientHeight + 1 && /auto|scroll/.test(getComputedStyle(e).overflowY))
      .map((e) => e.className),
  );
}

it("names the matter of every case in at most five facts", async () => {
  assert.ok(cases.length > 50);
  for (const { number } of cases) {
    const { matter } = await play.ask("audit.dou", "GET", `/cases/${number}`);
    assert.ok(matter.facts.length > 0 && matter.facts.length <= 5, `${number}: ${JSON.stringify(matter)}`);
  }
});

it(`shows the largest cases within ${tallest} pixels on every tab, with the sentence on the first screen`, (t) =>
  at.visit("wide", async (page) => {
    const heights = [];
    await enter(page, "audit.dou");
    for (const { number } of largestCases()) {
      await go(page, `/cases/${number}`);
      await page.locator(".page-trail", { hasText: number }).waitFor();
      await page.locator(".segment").first().waitFor();
      const bottom = await page.locator(".case-summary").evaluate((e) => e.getBoundingClientRect().bottom + scrollY);
      assert.ok(bottom < 500, `${number} begins with too much`);
      for (const tab of await page.getByRole("tab").all()) {
        await tab.click();
        const name = await tab.textContent();
        await page
          .locator(name === "流程和记录" ? ".flow-step" : ".case-details")
          .first()
          .waitFor();
        heights.push({ number, name, height: await settledHeight(page) });
        assert.deepEqual(await innerScrollers(page), [], `${number} ${name}`);
      }
    }
    t.diagnostic(JSON.stringify(heights.toSorted((a, b) => b.height - a.height).slice(0, 5)));
    assert.deepEqual(
      heights.filter((h) => h.height > tallest),
      [],
    );
  }));

it("shows a buyer the budget, the suppliers' last day and his task in a child case, and opens old addresses", () =>
  at.visit("wide", async (page) => {
    const { number } = cases.find((c) => c.title === "槐荫社区老年助餐服务");
    await enter(page, "jd01.jin", `/cases/${number}`);
    const summary = page.getByRole("region", { name: "概要" });
    assert.match(await summary.innerText(), /预算\s+96 万元.*当前等待 供应商 提交响应文件，9月16日（周三）09:30 截止/s);
    await page.locator(".actions li", { hasText: "答复询问" }).getByRole("link").waitFor();
    await both(page, "case-details");

    const published = await recorded(page, "办理「采购公告」");
    await published.getByRole("link", { name: "《竞争性磋商公告》" }).waitFor();
    assert.equal(await page.getByText("进入「采购公告」").count(), 0);
    await both(page, "case-flow");

    await enter(page, "jd01.jin", `/cases/${number}?tab=notices`);
    await page.getByRole("tab", { name: "文件", selected: true }).waitFor();
    await page.getByRole("button", { name: "登记发布情况" }).first().waitFor();
    await both(page, "case-files");
  }));
