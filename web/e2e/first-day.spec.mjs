// A district of 130 communities is set up from its own tables, without the demonstration, and begins its four main procedures.
// The clock is the real one, so every date is counted from today.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { fileURLToPath } from "node:url";
import { both } from "./access.mjs";
import { choose, chooseUnit, enter, find, go, program, serving, told } from "./browser.mjs";
import { Play, soon } from "./play.mjs";
import { livingCookieOf, passwords } from "./sessions.mjs";

const fixture = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const staffTable = fixture("server/admin/testdata/staff-as-first-written.xlsx");
const listTable = fixture("internal/domain/lists/testdata/district.xlsx");

const admin = { login: "admin.one", password: "Linhe-first-2026" };
// The head of 新华社区 in 东关街道 is its director and its Party secretary (一肩挑).
const logins = ["tjj.jb", "zrb", "jd1.sqb", "jd1.sj", "sq101.zr"];
const [department, office, street, leader, head] = logins;
const community = "东关街道新华社区";
const roles = { 社区主任: "community.director", 社区党组织书记: "party.secretary" };

/** The commands of the handbook's 第一个管理员. */
function install(data) {
  const gongzhi = (...args) =>
    execFileSync(program, [...args, "--data", data], { input: admin.password, stdio: "pipe" });
  gongzhi("migrate");
  gongzhi("unit", "add", "LH", "临河区", "district");
  gongzhi("user", "add", admin.login, "示例-首任", "--unit", "LH");
}

let play;
const at = serving(
  (url) => {
    play = new Play(url);
    passwords.set(admin.login, admin.password);
  },
  { install },
);

const inDays = (n) => new Date(Date.now() + n * 24 * 60 * 60_000).toISOString().slice(0, 10);

/** Fills in fields of a form by name. A date is confirmed with Enter. */
async function fill(page, fields) {
  for (const [name, value] of Object.entries(fields)) {
    await page.locator(`#f_${name}`).fill(value);
    if (/^\d{4}-\d\d-\d\d$/.test(value)) {
      await page.locator(`#f_${name}`).press("Enter");
    }
  }
}

/** Picks the community by its name, which only its street tells from another's. */
async function pickCommunity(page, field) {
  await page.locator(field).fill(community);
  await page.locator(".ant-select-dropdown:visible .ant-select-item-option", { hasText: "新华社区" }).click();
  await page.locator(field).blur();
}

/** Submits the form and returns the number of the new case. */
async function submit(page) {
  await page.locator(".form-submit button[type=submit]:not([aria-disabled=true])").click();
  await page.waitForURL(/\/cases\/LH-/);
  return decodeURIComponent(new URL(page.url()).pathname.split("/").at(-1));
}

/** Answers the case's task on the desk that is open; `complete` fills in what the answer needs. */
async function decide(page, number, answer, complete = async () => {}) {
  await page
    .locator(".task", { hasText: number })
    .getByRole("button", { name: /^办理：/ })
    .click();
  await page.locator(".answer-label").getByText(answer, { exact: true }).click();
  await complete();
  await page.locator(".act-buttons").getByRole("button", { name: answer }).click();
  await told(page, `已办理：${answer}`);
}

/** Waits until a case has a task of a stage in a state, and returns it. */
async function taskOf(number, stage, state) {
  const task = await soon(async () => {
    const { tasks } = await play.ask(head, "GET", `/cases/${number}`);
    return tasks.find((t) => t.stage === stage && t.state === state);
  }, 30_000);
  assert.ok(task, `${number} has no ${state} task of ${stage}`);
  return task;
}

describe("a district's first day", { concurrency: 1 }, () => {
  // Each step stands on the one before: after a failure the rest only says so.
  let broken = "";
  const step = (name, work) =>
    it(name, async () => {
      assert.equal(broken, "", "an earlier step failed");
      broken = name;
      await at.visit("wide", work);
      broken = "";
    });
  const cases = {};

  step("shows the first administrator what is missing, and takes the staff table after its questions", async (page) => {
    await page.goto("/login");
    await page.getByLabel("账号", { exact: true }).fill(admin.login);
    await page.getByLabel("密码", { exact: true }).fill(admin.password);
    assert.equal(await page.getByLabel("查找演示账号").count(), 0);
    await page.getByRole("button", { name: "登录", exact: true }).click();
    await page.waitForURL("**/admin/setup");
    await page.getByText("本区还没有人担任准入办。").first().waitFor();
    await page.locator(".setup-line", { hasText: "还没有" }).first().getByRole("button").click();

    await page.getByLabel("人员表文件").setInputFiles(staffTable);
    await page.getByText("有 4 处需要您说明").waitFor();
    const questions = page.locator(".question");
    assert.match((await questions.allInnerTexts()).join(), /新华社区[\s\S]*党工委书记[\s\S]*社区工作者/);
    assert.equal(await page.getByRole("button", { name: "确认导入" }).count(), 0);
    for (const question of await questions.all()) {
      if ((await question.getByRole("radio").count()) > 0) {
        await question.getByRole("radio").first().check();
      } else {
        await choose(page, question.getByRole("combobox"), "");
      }
    }
    await page.getByRole("button", { name: "按回答重新核对" }).click();
    await page.getByText(/^将增加 160 个单位、\d+ 个账号、614 个岗位。$/).waitFor();
    await page
      .getByText(/只在街道里找法律顾问/)
      .first()
      .waitFor();
    await page.getByRole("button", { name: "确认导入" }).click();
    const saved = page.waitForEvent("download");
    await page.getByRole("link", { name: "下载初始密码" }).click();
    for (const [, login, password] of readFileSync(await (await saved).path(), "utf8").matchAll(
      /账号 (\S+)\s初始密码 (\S+)/g,
    )) {
      passwords.set(login, password);
    }
    for (const login of logins) {
      const own = `${passwords.get(login)}-Own1`;
      await play.ask(login, "PUT", "/session/password", { old: passwords.get(login), new: own });
      passwords.set(login, own);
      await livingCookieOf(at.url, login); // the change has ended the session
    }
    const { posts } = await play.ask(head, "GET", "/session");
    assert.deepEqual(posts.map((p) => p.role_name).sort(), ["社区主任", "社区党组织书记"]);
  });

  step("names the one vacant post and has it filled, and shows the district's rules", async (page) => {
    await enter(page, admin.login, "/admin/setup");
    await page
      .getByText(/等 5 个街道还没有法律顾问/)
      .first()
      .waitFor();
    assert.deepEqual(await page.locator(".setup-lacks").allInnerTexts(), ["缺法律顾问"]);
    await both(page, "first-day-setup");
    await page.getByRole("button", { name: "任命法律顾问" }).click();
    const dialog = page.getByRole("dialog");
    await find(page, dialog.getByLabel("谁"), "lawyer");
    await chooseUnit(page, dialog.getByRole("combobox", { name: "单位" }), "东关街道");
    await dialog.getByRole("button", { name: /^任\s?职$/ }).click();
    await page
      .getByText(/等 4 个街道还没有法律顾问/)
      .first()
      .waitFor();

    await go(page, "/admin/rules");
    await page.getByRole("heading", { name: "临河区的规则：还没有修改过" }).waitFor();
    assert.doesNotMatch(await page.locator("main").innerText(), /星梧区/);
    await both(page, "first-day-rules");
  });

  step("takes the list, and an application that is not on it is accepted", async (page) => {
    await enter(page, office, "/lists");
    await page.getByLabel("清单文件").setInputFiles(listTable);
    await page.getByText("表里有 11 项。本区还没有清单，全部是新增。").waitFor();
    await page.getByRole("button", { name: "确认差别，公布新版清单" }).click();
    await told(page, "已公布清单");

    await enter(page, department, "/launch/admission");
    await fill(page, { title: "开具亲属关系证明", content: "为居民开具亲属关系证明" });
    await page.locator(".finding", { hasText: "负面清单" }).first().waitFor();
    await fill(page, {
      title: "小微服务网点摸底登记",
      legal: "年度统计调查项目（文号示例）",
      need: "网点分散，社区熟悉地址",
      content: "陪同统计员核对网点地址",
      start: inDays(70),
      end: inDays(100),
      person_days: "12",
      fen: "9600",
      payer: "区统计局",
      exit: "到期自动退出",
      contact: "沈芳明",
    });
    await pickCommunity(page, "#f_communities");
    cases.admission = await submit(page);

    await enter(page, office);
    await decide(page, cases.admission, "受理并听取街道社区意见");
  });

  step("lets the head of a community propose a vote, and record the Party's advice as its secretary", async (page) => {
    await enter(page, head, "/launch/consent");
    await page.getByText(`以「${community} · 社区主任」的名义发起`).waitFor();
    await fill(page, {
      estate: "新华花园",
      title: "外墙与屋面改造",
      question: "是否同意改造方案？",
      effect: "更换屋面防水，从维修资金列支。",
    });
    cases.consent = await submit(page);

    await go(page, "/desk");
    await decide(page, cases.consent, "同意提交表决，核定清册");
    await taskOf(cases.consent, "roll", "open");
  });

  step("lets a street begin an election and a purchase", async (page) => {
    await enter(page, street, "/launch/election");
    await pickCommunity(page, "#f_community");
    await fill(page, { term: "7", day: inDays(90) });
    await page.getByRole("radio", { name: "居民代表会议" }).check();
    cases.election = await submit(page);

    await go(page, "/launch/purchase");
    await fill(page, { title: "居家养老服务", item: "居家养老服务", need: "为独居老人送餐、助浴。" });
    await choose(page, page.locator("#f_nature"), "政府职责范围内、适合由社会力量提供的服务");
    await pickCommunity(page, "#f_communities");
    await fill(page, {
      from: inDays(150),
      until: inDays(500),
      budget: "960000",
      budget_line: "居家养老服务",
      start: inDays(45),
    });
    await page.getByRole("radio", { name: /^不预留/ }).check();
    await fill(page, { kept_why: "按政策优先由社会组织承接" });
    await fill(page, { contact_name: "示例-周六", contact_phone: "010-5550100", contact_address: "东关路 1 号" });
    cases.purchase = await submit(page);

    await go(page, "/desk");
    await decide(page, cases.election, "写明审计结果并公布", () => page.locator("#opinion").fill("审计没有发现问题。"));
  });

  step(
    "gives the head of a community the tasks of both his posts on one desk, and records the post of each",
    async (page) => {
      const { active } = await play.ask(head, "GET", "/session");
      const form = { term: 5, day: inDays(45), seats: 3 };
      cases.party = (await play.ask(head, "POST", "/cases", { kind: "party", form })).number;
      await taskOf(cases.party, "reply", "open");
      await play.answer(street, cases.party, "reply", "agree", { form: { ...form, departments: ["LH-JW"] } });
      const tasks = [
        [
          "party",
          "recommend",
          "社区党组织书记",
          "提交联审",
          () => fill(page, { people: "示例-丁、示例-戊、示例-己、示例-庚、" }),
        ],
        ["admission", "community-hearing", "社区主任", "同意"],
        ["purchase", "voices", "社区主任", "需要这项服务"],
        [
          "election",
          "committee",
          "社区主任",
          "公布选举委员会名单",
          () => fill(page, { organisers: "示例-甲、示例-乙、示例-丙、" }),
        ],
      ];
      await enter(page, head);
      for (const [kind, , post] of tasks) {
        await page.locator(".task", { hasText: cases[kind] }).getByText(post, { exact: true }).waitFor();
      }
      await page.getByRole("tab", { name: "待办 5" }).waitFor(); // with the roll of the vote
      await both(page, "first-day-desk");
      for (const [kind, stage, post, answer, complete] of tasks) {
        await go(page, "/desk");
        await decide(page, cases[kind], answer, complete);
        await taskOf(cases[kind], stage, "done");
        const events = await play.ask(head, "GET", `/cases/${cases[kind]}/events`);
        assert.equal(events.findLast((e) => e.actor?.user === head).actor.role, roles[post], kind);
      }
      assert.equal((await play.ask(head, "GET", "/session")).active.id, active.id, "the post was switched");
    },
  );

  step("shows the street's leader how the cases stand, and a number opens its list", async (page) => {
    await enter(page, leader, "/");
    await page.getByRole("heading", { name: "总览：东关街道" }).waitFor();
    await both(page, "first-day-overview");
    await page.locator(".page-head").getByRole("link", { name: "在办 5" }).click();
    for (const number of Object.values(cases)) {
      await page.locator(".only-wide .ant-table-row", { hasText: number }).waitFor();
    }
  });
});
