// The leader's page says what is late and whose it is, leads to exactly these cases, prints and exports.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { both } from "./access.mjs";
import { enter, serving } from "./browser.mjs";
import { readPdf } from "./pdf.mjs";
import { Play } from "./play.mjs";

// A bureau's application is overdue in its formal review, at the district's office.
const at = serving(async (url) => {
  const play = new Play(url);
  const late = await play.file({ title: "协助秋季网点摸底" });
  const { deadlines } = await play.ask("ops.bai", "GET", `/cases/${late}`);
  const due = Math.max(...deadlines.map((d) => Date.parse(d.deadline.due)));
  await play.ask("ops.bai", "POST", "/clock/jump", { to: new Date(due + 60_000).toISOString() });
});

describe("总览", () => {
  const visit = (name, work) => it(name, () => at.visit("wide", work));

  visit("leads from a unit's figure to its late case, and exports the briefing", async (page) => {
    await enter(page, "ops.bai", "/overview");
    await page.getByRole("link", { name: "当前超期 1 件" }).waitFor();
    await both(page, "overview");

    const coming = page.waitForEvent("download");
    await page.getByRole("button", { name: "导出月报" }).click();
    assert.match((await coming).suggestedFilename(), /月办理情况简报\.docx$/);

    await page.getByRole("link", { name: /社会工作部超期 1$/ }).click();
    await page.getByRole("row").filter({ hasText: "协助秋季网点摸底" }).waitFor();
  });

  visit("does not count another unit's delay for the applicant's head", async (page) => {
    await enter(page, "tjj.head", "/overview");
    await page.getByRole("link", { name: "当前超期 0 件" }).waitFor();
    assert.equal(await page.locator(".briefing").getByText("社会工作部").count(), 0);
  });

  visit("shows a street's top post its street, also from the address of the former report", async (page) => {
    await enter(page, "jd01.zheng", "/overview");
    await page.goto(page.url().replace("/overview", "/reports"));
    await page
      .locator(".page-head")
      .getByText(/^梧桐里街道.*均按办件计数/)
      .waitFor();
  });

  for (const [path, title] of [
    ["/overview", "各单位"],
    ["/indicators", "指标"],
  ]) {
    visit(`prints ${path} without menus and buttons`, async (page) => {
      await enter(page, "ops.bai", path);
      await page.locator(".panel").first().waitFor();
      const printed = readPdf(await page.pdf({ format: "A4" })).text.normalize("NFKC");
      assert.doesNotMatch(printed, /工作台|运行监控|打印|导出/);
      assert.ok(printed.includes(title), "the title is missing");
      assert.match(printed, /\S *\n$/, "the last page is blank");
    });
  }
});
