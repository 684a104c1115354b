// What is shown of a counted vote: to the witness who certifies it, and to everybody on its notice.
import assert from "node:assert/strict";
import { both } from "./access.mjs";
import { artifacts, enter, overflow, shot, sizes } from "./browser.mjs";
import { readPdf } from "./pdf.mjs";
import { organiser, witness } from "./vote.mjs";

/** The same page at both widths, for a critic; neither is wider than the screen. */
export async function pictures(page, name) {
  for (const [size, viewport] of Object.entries(sizes)) {
    await page.setViewportSize(viewport);
    await shot(page, `${name}-${size}`);
    assert.ok((await overflow(page)) <= 0, `${name} is wider than the screen (${size})`);
  }
  await page.setViewportSize(sizes.wide);
}

/** The notice of a result begins with the result and its bars, and leads to the public page. */
export async function reads(page, vote) {
  await enter(page, organiser, `/notices?text=${encodeURIComponent(`${vote.title}：表决结果公告`)}`);
  await page.getByRole("link", { name: `${vote.title}：表决结果公告` }).click();
  const result = page.getByRole("region", { name: "计票结果" });
  await result.getByText("通过：同意 13/13 人").waitFor();
  for (const [name, test] of [
    ["业主人数", "参与 13/15 人，至少需 10 人：达到"],
    ["专有部分面积（平方米）", "同意 1,042.50/1,042.50 平方米"],
  ]) {
    await result.getByRole("region", { name }).getByText(test).waitFor();
  }
  assert.equal(
    await page.getByRole("link", { name: "计票结果公示（可打印）" }).getAttribute("href"),
    `/gs/${vote.number}`,
  );
  await both(page, "notice-result");
  const poster = readPdf(await page.pdf({ preferCSSPageSize: true, path: `${artifacts}notice-result.pdf` }));
  assert.equal(poster.pages, 1);
  assert.match(poster.text.replace(/\s/g, ""), /同意13\/13.*参与13\/15/);
}

/** Who certifies a count has it before the eyes: every test with its threshold, and how the ballots came in, before the answers. */
export async function witnesses(page, vote) {
  await vote.until("the task of the witness", async () => {
    const { tasks } = await vote.ask(witness, "GET", `/cases/${vote.number}`);
    return tasks.some((t) => t.stage === "witness" && t.state === "open" && t.my);
  });
  await enter(page, witness, `/cases/${vote.number}`);
  await page.getByRole("button", { name: /^办理：/ }).click();
  const figures = page.getByRole("dialog").getByRole("region", { name: "结果", exact: true });
  await figures.getByRole("row", { name: /13\/15.*2\/3 以上.*达到/ }).waitFor();
  await figures.getByRole("row", { name: /^同意 13 1,042\.50$/ }).waitFor();
  await page.getByRole("dialog").getByText("投票途径：网上 8 张，纸质 2 张，入户 3 张。").waitFor();
  const [first, then] = [await figures.boundingBox(), await page.locator(".answer").first().boundingBox()];
  assert.ok(first.y + first.height <= then.y || first.x + first.width <= then.x, "the answers come before the figures");
  await pictures(page, "witness");
  await page.setViewportSize(sizes.phone);
  assert.ok(await figures.evaluate((e) => e.scrollWidth <= e.clientWidth), "the figures are wider than the phone");
  await page.setViewportSize(sizes.wide);
}
