// An administrator makes a procedure of his own out of a template, proves it and has it published, and a community's application goes
// through it. What his hands do is counted: it must fit into ten minutes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { seen } from "./access.mjs";
import { enter, serving, shot, sizes, told } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

const name = "活动场地申请";
// Somebody who sees the page for the first time: he looks for every button, and types Chinese slowly.
const secondsFor = { click: 8, key: 2 };

const button = (within, words) => within.getByRole("button", { name: words, exact: typeof words === "string" });
const blank = (page, label) => page.getByLabel(label, { exact: true });
const tab = (page, words) => page.getByRole("tab", { name: words });
const line = (page, words) => page.locator(".def-head", { hasText: words });
const step = (page, words) => button(page.getByRole("figure", { name: "流程图" }), words);
const side = (page) => page.getByRole("complementary", { name: "检查和预演" });
const proven = (page) => page.locator(".def-side[aria-busy=false]").getByText("检查通过").waitFor();

/** Hands that count what they do. */
function handsOn(page) {
  const hands = {
    clicks: 0,
    keys: 0,
    entries: 0,
    async click(on) {
      hands.clicks++;
      await on.click();
    },
    /** Types over what stands in a blank; one that has just been made has the caret already, and its words selected. */
    async type(on, text, { fresh = false } = {}) {
      if (fresh) {
        await on.and(page.locator(":focus")).waitFor();
      } else {
        await hands.click(on);
        await on.press("ControlOrMeta+a");
        hands.keys++;
      }
      await page.keyboard.insertText(text);
      hands.entries++;
      hands.keys += [...text].length;
    },
    async choose(label, words) {
      await hands.click(page.getByRole("combobox", { name: label }));
      await hands.click(
        page.locator(".ant-select-dropdown:visible .ant-select-item-option", { hasText: words }).first(),
      );
    },
  };
  return hands;
}

describe("事项设计", () => {
  let address;
  let number;

  it("is built from a template, proven and sent for review in under ten minutes", (t) =>
    at.visit("wide", async (page) => {
      await enter(page, "admin.shui", "/definitions");
      const hands = handsOn(page);
      const { click, type, choose } = hands;
      const began = Date.now();
      await click(button(page, "复制并修改：一般申请"));
      await type(blank(page, "事项名称"), name, { fresh: true });
      await type(blank(page, "编号前缀"), "cd");
      address = new URL(page.url()).pathname;

      await click(tab(page, "申请表"));
      await click(button(page, "数字"));
      await type(blank(page, "字段名称"), "参加人数", { fresh: true });

      await click(tab(page, "办理步骤"));
      await click(button(page, "在第 1 步之后添加步骤"));
      await click(button(page, /^审批环节/));
      await type(blank(page, "环节名称"), "领导审批", { fresh: true });
      await choose("可退回的环节", "街道审核");
      await line(page, "领导审批（所在街道的街道负责人，3 个工作日内）").waitFor();

      // The mistake: whoever says nothing would have agreed.
      await choose("到期未答复", "不再等待，进入下一步");
      await click(button(page, "在第 2 步之后添加步骤"));
      await click(button(page, /^公示 /));
      await type(blank(page, "正文"), "同意使用场地：");
      await choose("在正文中插入", "申请事项");
      assert.equal(await blank(page, "正文").inputValue(), "同意使用场地：【申请事项】");
      await step(page, /领导审批.*存在问题/).waitFor();
      await click(button(side(page), /到期未答复不等于同意/));
      await shot(page, "definitions-flaw");
      await choose("到期未答复", "继续等待");
      await proven(page);

      await choose("办理路径", "领导审批退回「街道审核」");
      const diary = side(page).getByRole("list", { name: "预演记录" });
      await diary.getByText(/「领导审批」：退回/).waitFor();
      await type(blank(page, "假定发起日期"), "2026-09-28");
      await page.keyboard.press("Enter");
      hands.keys++;
      await diary.getByText("9月28日（周一）", { exact: true }).waitFor();
      assert.doesNotMatch(await page.locator("main").innerText(), /[a-z]{3}|[{}]/, "a code name is shown");
      await seen(page, "definitions-page");

      await click(button(page, "发布…"));
      const dialog = page.getByRole("dialog");
      await dialog.getByText("新发起的办件按第 1 版办理").waitFor();
      assert.equal(await dialog.getByRole("region", { name: "修改内容" }).count(), 0);
      await click(button(page, "提请复核"));
      await page.getByText("待复核", { exact: true }).waitFor();

      const seconds = hands.clicks * secondsFor.click + hands.keys * secondsFor.key;
      const took = Math.round((Date.now() - began) / 1000);
      t.diagnostic(`${hands.clicks} clicks and ${hands.keys} keys: ${took} s here, ${seconds} s for slow hands`);
      assert.ok(seconds < 480, "two of the ten minutes are left for the review and the first case");
    }));

  it("is read and confirmed by a second person, and a community files it", () =>
    at.visit("wide", async (page) => {
      await enter(page, "ops.bai", address);
      await page.getByRole("region", { name: "复核" }).getByText("退回 → 「街道审核」").waitFor();
      await proven(page);
      assert.equal(await button(page, /添加步骤/).count(), 0, "the second person only reads");
      await shot(page, "definitions-review");
      await button(page, "同意发布").click();
      await told(page, "第 1 版已发布");

      await enter(page, "sq0101.tao", "/launch");
      await page.locator(".tile", { hasText: name }).click();
      await page.getByLabel("申请事项").fill("重阳节茶话会");
      await page.getByLabel("理由").fill("借用街道的活动室");
      await page.getByLabel("参加人数").fill("40");
      await page.locator("button:not([aria-disabled=true])", { hasText: /^提\s?交$/ }).click();
      await page.waitForURL("**/cases/*-CD-*");
      number = new URL(page.url()).pathname.split("/").pop();
    }));

  it("gets a second version while the case runs, and goes through a file", () =>
    at.visit("wide", async (page) => {
      await enter(page, "admin.shui", address);
      await step(page, /公示/).click();
      await blank(page, "公示期").fill("2.5");
      await page.getByText("修改未生效，仍为 7").waitFor();
      await line(page, "公示 7 日").waitFor();
      await blank(page, "公示期").fill("3");
      await line(page, "公示 3 日").waitFor();
      await button(page, "撤销").click();
      await line(page, "公示 7 日").waitFor();
      await button(page, "重做").click();
      await button(page, "发布…").click();
      await page.getByRole("dialog").getByText("在办的 1 件仍按原版本办理").waitFor();
      await page.getByRole("dialog").getByRole("region", { name: "修改内容" }).waitFor();
      await button(page, "提请复核").click();
      await told(page, "已提请复核");
      const { revision } = await play.ask("ops.bai", "GET", address);
      await play.ask("ops.bai", "POST", `${address}/review`, { revision, agree: true });

      await enter(page, "admin.shui", address);
      await tab(page, "版本和文件").click();
      await page.getByText("1 件仍按第 1 版办理").waitFor();
      const second = page.locator(".version").first();
      await second.getByText(/^修改前：公示 7 日/).waitFor();
      await second.getByText(/^修改后：公示 3 日/).waitFor();
      await shot(page, "definitions-versions");

      // The first version comes back as a file that Notepad has saved as «Unicode».
      const saved = page.waitForEvent("download");
      await button(page, "导出第 1 版").click();
      const text = readFileSync(await (await saved).path(), "utf8");
      const chooser = page.waitForEvent("filechooser");
      await button(page, "导入为草稿").click();
      const buffer = Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");
      await (await chooser).setFiles({ name: "场地.yaml", mimeType: "text/plain", buffer });
      await tab(page, "修改内容（1）").click();
      await side(page)
        .getByText(/^修改后：公示 7 日/)
        .waitFor();

      await page.setViewportSize(sizes.phone);
      await tab(page, "办理步骤").click();
      await step(page, /领导审批/).click();
      await seen(page, "definitions-stage");
    }));

  it("takes the case to its end as the first version says", async () => {
    const answer = async (login, title, code, more) => {
      const { procedure } = await play.ask(login, "GET", `/cases/${number}`);
      const stage = (words) => procedure.stages.find((s) => s.title === words).name;
      await play.answer(login, number, stage(title), code, more);
    };
    await answer("jd01.jin", "街道审核", "agree");
    await answer("jd01.shao", "领导审批", "agree");
    await at.visit("wide", async (page) => {
      await enter(page, "sq0101.tao", `/cases/${number}`);
      // Seven days, not the three of the second version.
      await page.locator(".sentence-large", { hasText: "至 9月14日" }).waitFor();
      const { now } = await play.ask("ops.bai", "GET", "/clock");
      await play.ask("ops.bai", "POST", "/clock/jump", {
        to: new Date(Date.parse(now) + 9 * 86_400_000).toISOString(),
      });
      await page.locator(".sentence-large", { hasText: "已同意" }).waitFor();
      await shot(page, "definitions-case");
    });
  });

  it("builds a resident's application with 补正 and two letters in at most 50 clicks and entries", (t) =>
    at.visit("wide", async (page) => {
      await enter(page, "admin.shui", "/definitions");
      const hands = handsOn(page);
      const { click, type, choose } = hands;
      const tick = (words) => click(page.getByRole("checkbox", { name: words }));
      await click(button(page, "复制并修改：一般申请"));
      await type(blank(page, "事项名称"), "困难补助", { fresh: true });
      await type(blank(page, "编号前缀"), "kn");
      await type(blank(page, "简要说明"), "居民申请困难补助，街道审核、审批。");
      await tick("允许居民扫码提交");

      await click(tab(page, "申请表"));
      for (const [sort, title] of [
        ["单行文字", "姓名"],
        ["身份证号码", "本人的身份证号码"],
        ["金额", "申请金额"],
        ["上传材料", "证明材料"],
      ]) {
        await click(button(page, sort));
        await type(blank(page, "字段名称"), title, { fresh: true });
      }

      await click(tab(page, "办理步骤"));
      await click(step(page, /街道审核/));
      await tick("允许退回申请人补正");
      await click(button(page, "在第 1 步之后添加步骤"));
      await click(button(page, /^审批环节/));
      await type(blank(page, "环节名称"), "负责人审批", { fresh: true });
      await tick("允许退回申请人补正");
      await click(step(page, /^3 /));
      await tick("书面告知申请人");
      await click(step(page, /^4 /));
      await page.getByRole("region", { name: "文书预览" }).getByText("理由：【不同意的理由】").waitFor();
      await proven(page);
      await choose("办理路径", "负责人审批「不同意」");
      await side(page)
        .getByText(/出具《不予批准告知书》/)
        .waitFor();
      await seen(page, "definitions-letter");
      await click(button(page, "发布…"));
      await click(button(page, "提请复核"));
      await page.getByText("待复核", { exact: true }).waitFor();

      t.diagnostic(`${hands.clicks} clicks and ${hands.entries} entries`);
      assert.ok(hands.clicks + hands.entries <= 50);
    }));

  it("warns of a filer who approves, and opens a vote with constants", async () => {
    const { kind, revision, definition } = await play.ask("admin.shui", "POST", "/definitions", {
      template: "simple",
    });
    const set = { estate: "槐荫社区", question: "是否同意？", rule: "seed75.of_all", counting: "household" };
    const vote = { name: "vote", open: { kind: "consent", take: { title: "matter" }, set } };
    const lost = { name: "lost", when: [{ of: "vote", is: ["rejected"] }], go: "rejected" };
    const [review, ...ends] = definition.order;
    review.ask.who = { role: "community.director", at: "initiator" };
    await play.ask("admin.shui", "PUT", `/definitions/${kind}`, {
      revision,
      definition: { ...definition, name: "提请表决", prefix: "TQ", order: [review, vote, lost, ...ends] },
    });
    await at.visit("wide", async (page) => {
      await enter(page, "admin.shui", `/definitions/${kind}`);
      const warnings = side(page).getByRole("region", { name: "提醒" });
      await warnings.getByText(/社区主任既可发起，又负责本环节审批/).waitFor();
      await button(side(page), /「表决类型」未带入，/).click();
      const { choose } = handsOn(page);
      for (const [field, value] of [
        ["表决类型", "居民（户）表决"],
        ["提议人", "居民、居民小组"],
      ]) {
        await choose(`${field}取自`, "固定值");
        await page.locator(".ant-select-dropdown:visible").waitFor({ state: "hidden" });
        await choose(`${field}固定值`, value);
        await page.locator(".ant-select-dropdown:visible").waitFor({ state: "hidden" });
      }
      await proven(page);
      await seen(page, "definitions-linked");
      await button(page, "发布…").click();
      await page
        .getByRole("dialog")
        .getByText(/既可发起，又负责本环节审批/)
        .waitFor();
    });
  });
});
