// 更正 in the browser: a slip that nobody has relied on, one that the superior confirms from a message, and a field of another post.
// Also the day of a step that is recorded later.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { seen } from "./access.mjs";
import { enter, serving, told } from "./browser.mjs";
import { pressHead, recorded } from "./case.mjs";
import { Play } from "./play.mjs";
import { cookieOf } from "./sessions.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

const secretaries = { wide: "sq0101.jing", phone: "sq0102.duan" };
const street = "jd01.dang";
const superior = "jd01.jin"; // confirms the corrections of a closed case
const candidates = ["示例-丁一", "示例-王槐", "示例-田荫", "示例-江岸"];
const submit = (page) => page.locator(".correct .act-buttons .ant-btn-primary");
const open = (page) => pressHead(page, "更正");
const pick = (page, words) => page.locator("button.correct-line", { hasText: words }).first().click();

/** Takes a Party election to its approval. Both entries have swapped the votes of the last two candidates. */
async function elect(secretary, number) {
  await play.answer(street, number, "reply", "agree", { form: { departments: ["XW-JW"] } });
  await play.answer(secretary, number, "recommend", "submit", { form: { people: candidates } });
  await play.answer("jw.cao", number, "vetting", "agree");
  await play.answer(street, number, "approve", "agree");
  await play.comes(secretary, number, "meeting");
  const { now } = await play.ask(secretary, "GET", "/clock");
  const votes = [45, 40, 10, 38].map((n, i) => ({ name: candidates[i], for: n }));
  const meeting = { held: now.slice(0, 10), due: 50, present: 50, issued: 50, returned: 50, votes };
  await play.answer(secretary, number, "meeting", "submit", { form: meeting, files: [await play.paper(secretary)] });
  const second = [
    ...["due", "present", "issued", "returned"].map((item) => ({ item, count: meeting[item] })),
    ...votes.map((vote) => ({ item: "votes", name: vote.name, count: vote.for })),
  ];
  await play.answer(street, number, "recheck", "agree", { form: { second } });
  const session = { form: { secretary: candidates[0] }, files: [await play.paper(secretary)] };
  await play.answer(secretary, number, "session", "submit", session);
}

/** Follows the link of a message to the open task of a stage. */
async function follow(page, login, number, stage) {
  const { tasks } = await play.ask(login, "GET", `/cases/${number}`);
  const task = tasks.find((t) => t.stage === stage && t.state === "open");
  const [name, value] = (await cookieOf(at.url, login)).split("=");
  await page.context().addCookies([{ name, value, url: at.url }]);
  await page.goto(`/cases/${number}?act=${task.id}`);
}

for (const size of ["wide", "phone"]) {
  describe(size, () => {
    const secretary = secretaries[size];
    let number;

    it("corrects a slip that nobody has relied on in three clicks", () =>
      at.visit(size, async (page) => {
        const form = { term: 4, day: "2027-01-20", seats: 3 };
        ({ number } = await play.ask(secretary, "POST", "/cases", { kind: "party", form }));
        await enter(page, secretary, `/cases/${number}`);
        await open(page);
        await page.locator("button.correct-line").first().waitFor();
        await seen(page, "correction-choose");
        await pick(page, "届次");
        await page.locator("#f_term:focus").waitFor();
        await page.keyboard.type("5"); // it replaces the wrong value
        await submit(page).click();
        await page.locator("h1", { hasText: "第 5 届" }).waitFor();
        await recorded(page, "届次：原为 4 → 现为 5");
        await page.getByRole("tab", { name: "详情" }).click();
        await page.locator(".form-line", { hasText: "届次" }).getByText("已更正").waitFor();
        await page.getByRole("link", { name: "更正届次" }).waitFor();
        await seen(page, "correction-marked");
      }));

    it("says at the field why a value is refused, and keeps what was typed", () =>
      at.visit(size, async (page) => {
        await enter(page, secretary, `/cases/${number}?correct=seats`);
        await page.locator("#f_seats").fill("20");
        await page.locator("#correct-reason").fill("看错了批复。");
        await submit(page).click();
        await page.locator(".correct .act-foot .ant-alert").waitFor();
        await page.locator(".correct-field .field-errors").waitFor();
        assert.equal(await page.locator("#f_seats").inputValue(), "20");
        assert.equal(await page.locator("#correct-reason").inputValue(), "看错了批复。");
        await seen(page, "correction-refused");
      }));

    it("asks the post that has entered a field to correct it", () =>
      at.visit(size, async (page) => {
        await enter(page, street, `/cases/${number}?correct=term`);
        await page.getByRole("button", { name: "请对方更正届次" }).click();
        await page.keyboard.insertText("应当是第 6 届。");
        await seen(page, "correction-ask");
        await page.getByRole("button", { name: /^发送至/ }).click();
        await told(page, "已请");
        const events = await play.ask(secretary, "GET", `/cases/${number}/events`);
        assert.equal(events.findLast((e) => e.type === "case.copied").note, "请更正「届次」。应当是第 6 届。");
      }));

    it("records a step with the earlier day on which it was taken", () =>
      at.visit(
        size,
        async (page) => {
          await elect(secretary, number);
          const { now } = await play.ask("ops.bai", "GET", "/clock");
          await play.ask("ops.bai", "POST", "/clock/jump", {
            to: new Date(Date.parse(now) + 86_400_000).toISOString(),
          });
          await follow(page, street, number, "approval");
          await page.locator(".answer", { hasText: "批准，公布结果" }).click();
          await page.getByRole("button", { name: "补填实际办理日期" }).click();
          assert.equal(await page.locator(".task-page").count(), size === "phone" ? 1 : 0);
          await page.getByLabel("实际办理日期").fill(now.slice(0, 10));
          await page.locator("#happened-reason").fill("经办人外出");
          await seen(page, "correction-day");
          await page.locator(".act-buttons .ant-btn-primary").click();
          await page.locator(".act").waitFor({ state: "detached" });
          await page.goto(`/cases/${number}`);
          await recorded(page, /实际办理日期.*经办人外出/);
        },
        { own: true },
      ));

    it("sends swapped votes of the closed case to the superior, also after a withdrawal", () =>
      at.visit(size, async (page) => {
        await enter(page, secretary, `/cases/${number}`);
        await page.locator(".segment").first().waitFor();
        const segments = await page.locator(".segment-title").allTextContents();
        const pending = page.getByRole("region", { name: "更正待确认" });
        const propose = async () => {
          await open(page);
          await pick(page, "得票");
          await page.locator("#f_votes_2_for").fill("38");
          await page.locator("#f_votes_3_for").fill("10");
          await page.locator(".correct-aside[aria-busy=false] .correct-notice", { hasText: "示例-田荫" }).waitFor();
          assert.match(await submit(page).textContent(), /^提交更正，送.*街道.*确认$/);
          await seen(page, "correction-preview");
          await submit(page).click();
          await page.locator(".correct").waitFor({ state: "detached" });
          await pending.getByText("原为 10 → 现为 38").waitFor();
        };
        await propose();
        assert.deepEqual(await page.locator(".segment-title").allTextContents(), segments);
        await seen(page, "correction-pending");
        await pending.getByRole("button", { name: "撤回更正" }).click();
        await pending.waitFor({ state: "detached" });
        await propose();
      }));

    it("has the superior confirm from a message, and links the notice to its correction", () =>
      at.visit(
        size,
        async (page) => {
          await follow(page, superior, number, "Correction");
          await page.locator(".act").getByText("原为 10 → 现为 38").waitFor();
          assert.equal(await page.locator(".task-page").count(), size === "phone" ? 1 : 0);
          await page.locator(".answer", { hasText: "同意更正" }).first().click();
          await seen(page, "correction-confirm");
          await page.locator(".act-buttons .ant-btn-primary").click();
          await page.locator(".act").waitFor({ state: "detached" });

          await page.goto(`/cases/${number}?tab=notices`);
          await page.getByRole("link", { name: "查看更正公告" }).first().click();
          await page.locator(".notice-about").getByRole("link", { name: "查看原公告" }).click();
          await page.locator(".notice-about").getByText("已更正").waitFor();
        },
        { own: true },
      ));
  });
}
