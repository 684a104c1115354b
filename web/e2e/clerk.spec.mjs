// A community worker (专职社工) runs a 75 % vote of 48 households as its clerk (经办人), from her draft to the final
// result. She and the director work on pages. The residents, the secretary, the witness and the clock use the API.
import assert from "node:assert/strict";
import { it } from "node:test";
import { enter, serving, shot, told } from "./browser.mjs";
import { demoPassword, livingCookieOf, passwords } from "./sessions.mjs";
import { director, households, poll, secretary, Vote, witness } from "./vote.mjs";

const clerk = "sg0103.lan";
const clerkName = "示例-蓝工";
const day = 24 * 3600_000;
const paper = (name) => ({ name, mimeType: "text/plain", buffer: Buffer.from("示例") });

let vote;

/** The days on which the director has signed in. */
const directorDays = new Set();

// The demonstration has no community worker. She gets the post that a staff table gives to a 专职社工.
const at = serving(async (url) => {
  vote = new Vote(url, clerk);
  const password = "Ting-yu-2027!";
  await vote.ask("admin.shui", "POST", "/users", { id: clerk, name: clerkName, password });
  await vote.ask("admin.shui", "POST", "/posts", { user: clerk, unit: "0103", role: "assistant", from: "2026-01-01" });
  passwords.set(clerk, password);
  await vote.ask(clerk, "PUT", "/session/password", { old: password, new: demoPassword });
  passwords.delete(clerk);
  await livingCookieOf(url, clerk); // the change has ended the session
});

/** Returns the number of today in China, by the demonstration's clock. */
async function today() {
  const { now } = await vote.ask("ops.bai", "GET", "/clock");
  return Math.floor((Date.parse(now) + 8 * 3600_000) / day);
}

async function enterAsDirector(page) {
  directorDays.add(await today());
  await enter(page, director, "/desk");
}

const drawerOf = (page) => page.locator(".ant-drawer-open");

async function pick(page, button, file) {
  const chooser = page.waitForEvent("filechooser");
  await button.click();
  await (await chooser).setFiles(file);
}

async function attach(page, file) {
  await pick(page, drawerOf(page).getByRole("button", { name: "选择文件" }), file);
  await drawerOf(page).getByRole("link", { name: file.name }).waitFor();
}

function reachTask(stage) {
  return vote.until(`a task of ${stage}`, async () => {
    const { tasks } = await vote.ask(clerk, "GET", `/cases/${vote.number}`);
    return tasks.some((t) => t.stage === stage && t.state === "open");
  });
}

/** Opens the work that the clerk finds on her desk under some words, once the vote has come to a stage. */
async function openDuty(page, stage, words) {
  await reachTask(stage);
  await enter(page, clerk, "/desk");
  const duty = page.locator("li.task", { hasText: vote.number }).filter({ hasText: words });
  await duty.getByRole("button", { name: /去办理/ }).click();
}

async function answer(page, label) {
  await drawerOf(page).getByRole("button", { name: label }).click();
  await told(page, `已办理：${label}`);
  await drawerOf(page).waitFor({ state: "detached" });
}

/** Hands the open draft to the director, who finds it on the desk and signs it. */
async function haveSigned(page, label) {
  await drawerOf(page).getByRole("button", { name: "交社区主任签发" }).click();
  await drawerOf(page).waitFor({ state: "detached" });

  await enterAsDirector(page);
  const task = page.locator("li.task", { hasText: vote.number }).filter({ hasText: `${clerkName}已代拟` });
  await task.locator(".task-button").getByRole("button").click();
  await answer(page, label);
}

async function file(page) {
  await enter(page, clerk, "/launch/consent");
  await page.getByText("居民（户）表决", { exact: true }).click();
  await page.getByRole("radio", { name: "全体户（人）数 75% 同意", checked: true }).waitFor();
  for (const field of ["estate", "title", "question", "effect"]) {
    await page.locator(`#f_${field}`).fill(poll[field]);
  }
  await page.getByRole("button", { name: "交社区主任签发" }).click();
  await told(page, "已交社区主任签发");

  await enterAsDirector(page);
  await page.getByRole("link", { name: `${clerkName}代拟的改造事项表决`, exact: true }).click();
  await page.getByText(`本件由${clerkName}代拟，请审阅`).waitFor();
  await page.locator(".form-submit").getByRole("button").first().click();
  await page.getByRole("button", { name: `指定${clerkName}为经办人` }).click();
  await page.getByText("尚未指定经办人").waitFor({ state: "detached" });
  vote.number = new URL(page.url()).pathname.split("/").pop();
}

async function deliberate(page) {
  await vote.decide(secretary, "advice", "agree");
  await reachTask("deliberation");
  await enter(page, clerk, `/cases/${vote.number}`);
  await page.getByRole("button", { name: "代拟意见" }).click();
  await drawerOf(page).getByRole("radio", { name: "协商形成方案" }).check();
  await attach(page, paper("协商记录.txt"));
  await haveSigned(page, "协商形成方案，核定清册");
}

async function publishRoll(page) {
  await openDuty(page, "roll", "请先导入清册");
  await pick(page, page.getByRole("button", { name: "选择文件核对" }), households(48));
  await page.getByRole("button", { name: "确认导入 48 行" }).click();
  await page.getByRole("link", { name: "预览并公示清册" }).click();
  await drawerOf(page).getByText("公告预览").waitFor();
  await shot(page, "clerk-roll");
  await answer(page, "清册已导入，开始公示");
}

async function announce(page) {
  await openDuty(page, "scheme", "代拟意见");
  await drawerOf(page).getByRole("button", { name: "表决 7 日" }).click();
  await drawerOf(page)
    .getByText(/^表决日期：.*共 7 日/)
    .waitFor();
  await attach(page, paper("方案.txt"));
  await shot(page, "clerk-draft");
  await haveSigned(page, "方案齐备，发布表决公告");
}

/** Freezes the roll after its display, and returns the voting codes as the printed letters show them. */
async function printLetters(page) {
  await vote.pass("roll");
  await openDuty(page, "roll-objections", "复核异议");
  await drawerOf(page).getByRole("radio", { name: "无异议或已答复" }).check();
  await answer(page, "无异议或已答复，确定清册");

  await enter(page, clerk, `/polls/${vote.number}`);
  await page.getByRole("link", { name: "打印表决通知信", exact: true }).click();
  const letters = page.locator(".document-view");
  await letters.getByText("第 0048 号").first().waitFor();
  assert.equal(await page.getByText("表决票模板未印").count(), 0, "the built-in ballot is warned of");
  return [...new Set((await letters.textContent()).match(/\w{4}-\w{4}-\w{4}-\w{4}/g))];
}

async function count(page) {
  await vote.pass("voting");
  await reachTask("count");
  await enter(page, clerk, `/polls/${vote.number}`);
  await page.getByRole("link", { name: /开票/ }).first().click();
  await answer(page, "录入完毕，开票并送监票");
  await vote.decide(witness, "witness", "agree");
}

async function settle(page) {
  await vote.pass("opinions");
  await openDuty(page, "settle", "代拟意见");
  await drawerOf(page).getByRole("radio", { name: "无异议或已答复" }).check();
  await haveSigned(page, "无异议或已答复，公布最终结果");
  await vote.reach("final");
}

it("lets a community worker run a 75 % vote in four weeks, with the director on at most five days", (t) =>
  at.visit("wide", async (page) => {
    const filed = await today();
    await file(page);
    await deliberate(page);
    await publishRoll(page);
    await announce(page);
    const codes = await printLetters(page);
    assert.equal(codes.length, 48);

    await vote.pass("notice");
    await vote.reach("open");
    for (const [i, code] of codes.slice(0, 40).entries()) {
      await vote.ask(witness, "POST", "/vote/cast", { code, choice: i < 36 ? "yes" : "no" });
    }
    await count(page);
    await settle(page);

    const days = (await today()) - filed;
    t.diagnostic(`the result is final after ${days} days, of which the director signed in on ${directorDays.size}`);
    assert.ok(days <= 28, `${days} days`);
    assert.ok(directorDays.size <= 5, `the director signed in on ${directorDays.size} days`);

    const { opens, closes, result } = (await vote.board()).poll;
    assert.equal(Date.parse(closes) - Date.parse(opens), 7 * day);
    assert.deepEqual([result.verdict.outcome, result.totals.yes.heads], ["passed", 36]);

    const { tasks } = await vote.ask(clerk, "GET", `/cases/${vote.number}`);
    const hers = tasks.filter((task) => task.actor_name === `${clerkName}（经办人）`).map((task) => task.stage);
    assert.deepEqual(hers.sort(), ["count", "roll", "roll-objections"]);
  }));
