// Forms in the drawer: each task shows its own, an amendment opens with its button, and what was refused comes back.
import assert from "node:assert/strict";
import { it } from "node:test";
import { enter, overflow, serving, shot, told } from "./browser.mjs";
import { pressMore } from "./case.mjs";
import { Play, soon } from "./play.mjs";

const [street, chair, organiser] = ["jd02.wei", "sq0201.xie", "sq0201.chi"];
const people = [
  ["示例-沈安", "chair", "female"],
  ["示例-韩平", "chair", "male"],
  ["示例-丁原", "vice_chair", "male"],
  ["示例-白桦", "vice_chair", "male"],
  ["示例-苏兰", "member", "female"],
  ["示例-潘宁", "member", "male"],
  ["示例-葛成", "member", "male"],
  ["示例-范亮", "member", "male"],
].map(([name, office, sex]) => ({ name, office, sex, by: "party" }));

let play;
let number;
const read = (login) => play.ask(login, "GET", `/cases/${number}`);

// An election whose committee has two forms open: the polling places, and proxies.
const at = serving(async (url) => {
  play = new Play(url);
  const to = (moment) => play.ask("ops.bai", "POST", "/clock/jump", { to: `${moment}:00+08:00` });
  const take = async (login, stage, answer, more) => {
    await soon(async () => (await read(login)).tasks.some((t) => t.stage === stage && t.state === "open"), 30_000);
    await play.answer(login, number, stage, answer, more);
  };
  await to("2026-09-23T09:00");
  const form = { community: "0201", term: 7, day: "2026-11-22", chooser: "representatives" };
  number = (await play.ask(street, "POST", "/cases", { kind: "election", form })).number;
  await take(street, "audit", "publish", { opinion: "审计没有发现问题。" });
  await take(chair, "committee", "submit", { form: { organisers: ["示例-池选", "示例-苗一", "示例-苗二"] } });
  await take(organiser, "method", "submit", { form: { mode: "all_voters", chairs: 1, vices: 1, members: 3 } });
  await to("2026-10-28T09:00");
  await take(organiser, "roll", "submit", { form: { voters: 2400 } });
  await take(organiser, "nomination", "submit", { form: { people } });
  await to("2026-11-02T09:00");
  await take(street, "vetting", "agree");
  await to("2026-11-16T09:00");
  await take(organiser, "decision", "submit");
  const stations = [{ name: "第一投票站", place: "潮声社区党群服务中心" }];
  await take(organiser, "final", "submit", { form: { people, hours: "8:00 至 18:00", stations } });
  for (const stage of ["change_place", "more_proxies"]) {
    await play.ask(organiser, "POST", `/cases/${number}/actions`, { action: "amend", stage });
  }
});

it("shows the form of the task that was opened", () =>
  at.visit("wide", async (page) => {
    await enter(page, organiser, `/cases/${number}`);
    const drawer = page.getByRole("dialog");
    for (const [task, own, other] of [
      [/^办理：.*委托/, "#f_proxies", "#f_hours"],
      [/^办理：更改/, "#f_hours", "#f_proxies"],
    ]) {
      await page.locator(".actions").getByRole("button", { name: task }).click();
      await drawer
        .locator(`[id^=${own.slice(1)}]`)
        .first()
        .waitFor({ state: "attached" });
      assert.equal(await drawer.locator(`[id^=${other.slice(1)}], #f_day`).count(), 0);
      await drawer.getByRole("button", { name: "暂不办理" }).click();
      await drawer.waitFor({ state: "hidden" });
    }
  }));

async function typeDay(page, day) {
  await page.locator("#f_day").click(); // it waits until the drawer has opened, which takes the focus
  await page.locator("#f_day").fill(day);
  await page.locator("#f_day").press("Enter");
  await page.locator(`#f_day[value^="${day} 周"]`).waitFor();
}

it("opens an amendment with one button, and keeps a day that was refused", async () => {
  await at.visit("phone", async (page) => {
    // The running check fails, so the answer itself is refused.
    await page.route("**/check", (route) => route.fulfill({ status: 408, json: {} }));
    await enter(page, street, `/cases/${number}`);
    await pressMore(page, "变更选举日");
    await typeDay(page, "9999-12-31");
    await page.getByRole("dialog").locator("textarea").fill("台风预警，推迟举行。");
    await page.getByRole("button", { name: "写明理由，公布新的选举日" }).click();
    const refusal = page.locator("#f_day__error").getByText("1900 年至 2099 年");
    await refusal.waitFor();
    assert.equal(await overflow(page), 0);
    await shot(page, "amendment-refused-phone");
    await typeDay(page, "2026-11-28");
    await refusal.waitFor({ state: "detached" });
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await page.evaluate(() => sessionStorage.clear());
  });
  await at.visit("wide", async (page) => {
    await enter(page, street, `/cases/${number}`);
    await page
      .locator(".todo", { hasText: "变更选举日" })
      .getByRole("button", { name: /^办理：/ })
      .click();
    assert.match(await page.locator("#f_day").inputValue(), /^9999-12-31/);
    assert.equal(await page.getByRole("dialog").locator("textarea").inputValue(), "台风预警，推迟举行。");
    await typeDay(page, "2026-11-29");
    await page.locator("#f_day__error").waitFor({ state: "detached" });
    await shot(page, "amendment-wide");
    await page.getByRole("button", { name: "写明理由，公布新的选举日" }).click();
    await told(page, "已办理：写明理由，公布新的选举日");
    await page.getByText("提出「变更选举日」").waitFor();
    await shot(page, "amendment-record-wide");
  });
  assert.equal((await read(street)).filing.form.day, "2026-11-29");
  assert.deepEqual(await play.ask(street, "GET", "/drafts"), []);
});
