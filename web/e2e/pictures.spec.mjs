// Opens the screens that the handbook's guides and the README show. With PICTURES set, it saves them in docs/handbook/images.
import { writeFileSync } from "node:fs";
import { it } from "node:test";
import { enter, serving } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(
  async (url) => {
    play = new Play(url);
  },
  { flags: ["--past"] },
);

const street = "jd01.jin";
const purchase = "/cases/XW-CG-2026-002";
const admission = "/cases/XW-ZR-2026-025";
const button = (page, name) => page.getByRole("button", { name }).first();

/** Waits until nothing on the screen is loading, and saves the screen. WebP is a third of the size of PNG. */
async function take(page, name) {
  await page.waitForFunction(() => !document.querySelector("[aria-busy=true], .ant-skeleton, .ant-spin-spinning"));
  if (!process.env.PICTURES) {
    return;
  }
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.fonts.ready);
  const client = await page.context().newCDPSession(page);
  const { data } = await client.send("Page.captureScreenshot", { format: "webp", quality: 80 });
  await client.detach();
  writeFileSync(new URL(`../../docs/handbook/images/${name}.webp`, import.meta.url), data, "base64");
}

/** Declares a picture: who opens which path, the words that it must show, and what he does before. */
function picture(name, login, path, words, prepare) {
  it(name, () =>
    at.visit("wide", async (page) => {
      await enter(page, login, path instanceof Function ? await path() : path);
      await prepare?.(page);
      await page.getByText(words).filter({ visible: true }).first().waitFor();
      await take(page, name);
    }),
  );
}

async function copyTemplate() {
  const { kind } = await play.ask("admin.shui", "POST", "/definitions", { template: "simple" });
  return `/definitions/${kind}`;
}

picture("desk", street, "/desk", "个工作日");
picture("task", "lxh.zhao", "/desk", "不同意", async (page) => {
  await page.locator("tr, li", { hasText: "托育需求问卷" }).getByRole("button", { name: /办理/ }).first().click();
  await page.locator(".answer").first().click();
  await page.getByText("正在打开申请表").waitFor({ state: "hidden" });
});
picture("case", street, purchase, "等待");
picture("flow", street, purchase, "签订合同", async (page) => {
  const tab = page.getByRole("tab", { name: "流程和记录" });
  await tab.click();
  await page.locator(".flow-title").first().waitFor();
  await tab.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 72));
});
picture("correct", "tjj.sun", admission, "更正影响", async (page) => {
  await button(page, /^更正$/).click();
  await page.locator("button.correct-line", { hasText: "联系人" }).first().click();
  await page.locator("#f_contact").fill("示例-孙二");
});
picture("lists", "sq0101.tao", "/lists", "涉及负面清单", (page) => page.getByLabel("工作描述").fill("拆违"));
picture("admission", "office.qian", admission, "等待");
picture("vote", "ywh0103.wan", "/polls/XW-BJ-2026-002", "专有部分面积");
picture("election", street, "/elections/XW-XJ-2026-002", "选民名单");
picture("purchase", street, "/cases/XW-CG-2026-003", "等待");
picture("setup", "admin.shui", "/admin/setup?step=procedures", "开通事项并补齐岗位");
picture("define", "admin.shui", copyTemplate, "检查通过", (page) =>
  page.getByRole("tab", { name: "办理步骤" }).click(),
);
picture("overview", "dc.hua", "/overview", "当前超期");
picture("ops", "ops.bai", "/ops", "账号已停用");
