// A joint meeting on ten applications: the office prints and enters it, and the convenor confirms it on his phone.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { both, seen } from "./access.mjs";
import { enter, serving, shot, told } from "./browser.mjs";
import { Play } from "./play.mjs";

const titles = ["托育", "养老", "就业", "体育", "文化", "科普", "环保", "消费", "出行", "家政"].map(
  (topic) => `协助${topic}需求调查`,
);
const numbers = [];
let play;
let meetingDay;

const at = serving(async (url) => {
  play = new Play(url);
  for (const title of titles) {
    numbers.push(await play.reviewed({ title, communities: ["0101", "0201"] }));
  }
  await play.accepted({ title: "协助噪声情况调查" });

  const { now } = await play.ask("ops.bai", "GET", "/clock");
  meetingDay = now.slice(0, 10);
  await play.ask("ops.bai", "POST", "/clock/jump", { to: new Date(Date.parse(now) + 2 * 86_400_000).toISOString() });
});

/** Counts clicks. Typing into a field counts as one, because the field is clicked first. */
function counting() {
  const hand = {
    clicks: 0,
    click: (target) => {
      hand.clicks++;
      return target.click();
    },
    type: async (field, text) => {
      await hand.click(field);
      await field.fill(text);
      await field.press("Tab");
    },
  };
  return hand;
}

const rowOf = (page, n) => page.getByRole("listitem", { name: titles[n], exact: true });

describe("联席会议", () => {
  it("takes the office at most 45 clicks and one upload", (t) =>
    at.visit("wide", async (page) => {
      const hand = counting();
      await enter(page, "office.qian");
      await hand.click(page.locator("main").getByRole("link", { name: "联席会议" }));
      await page.getByRole("region", { name: "正在听取意见" }).getByText("协助噪声情况调查").waitFor();

      await hand.click(page.getByRole("link", { name: "打印议程" }));
      await page.getByRole("heading", { name: titles[9] }).waitFor();
      assert.match(
        await page
          .getByRole("row", { name: /^会审意见/ })
          .last()
          .innerText(),
        /未反馈/,
      );
      assert.equal(await page.getByText("协助噪声情况调查").count(), 0);
      await shot(page, "meeting-agenda");
      await page.evaluate(() => Object.assign(window, { print: () => {} }));
      await hand.click(page.getByRole("button", { name: "打印" }));
      await hand.click(page.getByRole("link", { name: "返回联席会议" }));

      await hand.type(page.getByLabel("会议日期"), meetingDay);
      const chooser = page.waitForEvent("filechooser");
      await hand.click(page.getByRole("button", { name: "选择文件" }));
      await (await chooser).setFiles({ name: "会议纪要.txt", mimeType: "text/plain", buffer: Buffer.from("纪要") });
      await page.getByRole("link", { name: "会议纪要.txt" }).waitFor();

      const choose = (n, name) => hand.click(rowOf(page, n).getByRole("radio", { name, exact: true }));
      for (const n of [0, 1, 2, 3]) {
        await choose(n, "准入");
      }
      for (const n of [4, 5, 6]) {
        await choose(n, "附条件准入");
        await hand.type(rowOf(page, n).getByLabel("准入条件"), "不得要求社区另行报表。");
      }
      await hand.type(rowOf(page, 4).getByLabel("每社区经费"), "12000");
      await hand.type(rowOf(page, 5).getByLabel("结束日期"), "2026-11-01");
      await hand.click(rowOf(page, 6).locator(".ant-select-selection-item-remove").first());
      for (const n of [7, 8]) {
        await choose(n, "不予准入");
        await hand.type(rowOf(page, n).getByLabel("理由"), "应由部门自行承担。");
      }
      await both(page, "meeting-entry");

      // An end before the start stops only its own row, and what was typed outlasts a reload.
      await hand.click(page.getByRole("button", { name: "提交召集人确认（9 项）" }));
      await page.getByText("以下 1 项未办成").waitFor({ timeout: 120_000 });
      await page.reload();
      assert.equal(await rowOf(page, 5).getByLabel("准入条件").inputValue(), "不得要求社区另行报表。");
      await hand.type(rowOf(page, 5).getByLabel("结束日期"), "2026-12-01");
      await hand.click(page.getByRole("button", { name: "提交召集人确认（1 项）" }));
      await told(page, "已提交 1 项");
      await page.reload();
      assert.equal(await page.getByLabel("会议日期").inputValue(), "");
      assert.equal(await page.getByRole("link", { name: "会议纪要.txt" }).count(), 0);

      t.diagnostic(`the office: ${hand.clicks} clicks`);
      assert.ok(hand.clicks <= 45, `${hand.clicks} clicks`);
    }));

  it("takes the convenor at most five clicks on his phone", (t) =>
    at.visit("phone", async (page) => {
      const hand = counting();
      await enter(page, "lxh.zhao");
      const duty = page.getByRole("button", { name: /去办理.*联席会议的审定结果/ });
      await duty.waitFor();
      assert.equal(await page.getByText(titles[0]).count(), 0);
      await hand.click(duty);

      await rowOf(page, 4).getByText("12,000").waitFor();
      const download = page.waitForEvent("download");
      await hand.click(page.getByRole("link", { name: "会议纪要.txt" }));
      await download;
      await seen(page, "meeting-confirm");
      await hand.click(page.getByRole("button", { name: "确认 9 项结果" }));
      await page.getByRole("region", { name: "待您确认" }).waitFor({ state: "detached", timeout: 120_000 });

      t.diagnostic(`the convenor: ${hand.clicks} clicks`);
      assert.ok(hand.clicks <= 5, `${hand.clicks} clicks`);
      const answers = [];
      for (const number of numbers) {
        const { tasks } = await play.ask("office.qian", "GET", `/cases/${number}`);
        const decision = tasks.find((task) => task.stage === "decision");
        answers.push(decision && `${decision.answer} ${decision.happened_on}`);
      }
      const expected = [...Array(4).fill("agree"), ...Array(3).fill("agree_if"), "object", "object"];
      assert.deepEqual(answers, [...expected.map((answer) => `${answer} ${meetingDay}`), undefined]);
    }));

  it("puts an application off, and prints the results", () =>
    at.visit("wide", async (page) => {
      await enter(page, "office.qian", "/meeting");
      await counting().type(page.getByLabel("会议日期"), meetingDay);
      await rowOf(page, 9).getByRole("radio", { name: "暂缓", exact: true }).click();
      await rowOf(page, 9).getByLabel("理由").fill("经费来源待明确。");
      await page.getByRole("button", { name: "提交召集人确认（1 项）" }).click();
      await rowOf(page, 9).getByText("会议暂缓").waitFor();
      await both(page, "meeting-deferred");

      await page.getByRole("region", { name: "打印审定结果" }).getByRole("link").first().click();
      await page.getByText(/申请为 9,600.*，审定为 12,000/).waitFor();
      await page.getByRole("cell", { name: /暂缓\s+经费来源待明确/ }).waitFor();
      await shot(page, "meeting-results");
    }));
});
