// A district starts on an empty folder, with the staff table as its office keeps it, and takes its first application through.
// The clock is the real one, so every date is counted from today.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { fileURLToPath } from "node:url";
import { both } from "./access.mjs";
import { choose, enter, go, serving, told } from "./browser.mjs";
import { Play, soon } from "./play.mjs";
import { livingCookieOf, passwords } from "./sessions.mjs";

const fixture = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const staffTable = fixture("internal/staff/testdata/staff-as-written.xlsx");
const listTable = fixture("internal/lists/testdata/district.xlsx");

const admin = "guanliyuan";
const ownPassword = "Qinglan-first-2026";
// Its head is both its director and its Party secretary (一肩挑).
const community = "柳岸社区";

let play;
let startAddress;
const at = serving(
  (url, said) => {
    play = new Play(url);
    [startAddress] = said.match(/http:\S+\/start#\S+/);
    passwords.set(admin, ownPassword);
  },
  { empty: true },
);

/** The sign-in notices that the administrator has downloaded: whom each is for, the login and the first password. */
let notices = [];
const noticesFor = (words) => notices.filter((notice) => notice.who.includes(words));

const inDays = (n) => new Date(Date.now() + n * 24 * 60 * 60_000).toISOString().slice(0, 10);
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** Does what a user does with the mouse, and counts the clicks. Entering a field is one; choosing from a list or a file dialog is two. */
const user = {
  clicks: 0,
  async click(target) {
    this.clicks += 1;
    await target.click();
  },
  async type(page, fields) {
    for (const [label, text] of Object.entries(fields)) {
      this.clicks += 1;
      await page.getByLabel(label, { exact: true }).fill(text);
    }
  },
  async appoint(page, post, name) {
    this.clicks += 2;
    await choose(page, page.getByRole("combobox", { name: post, exact: true }), name);
  },
  async upload(input, file) {
    this.clicks += 2;
    await input.setInputFiles(file);
  },
};

/** Fills in fields of a form by name. A date is confirmed with Enter. */
async function fill(page, fields) {
  for (const [name, value] of Object.entries(fields)) {
    await page.locator(`#f_${name}`).fill(value);
    if (/^\d{4}-\d\d-\d\d$/.test(value)) {
      await page.locator(`#f_${name}`).press("Enter");
    }
  }
}

/** Picks the community by its name. */
async function pickCommunity(page, field) {
  await page.locator(field).fill(community);
  await page.locator(".ant-select-dropdown:visible .ant-select-item-option", { hasText: community }).first().click();
  await page.locator(field).blur();
}

/** Submits the form and returns the number of the new case. */
async function submit(page) {
  await page.locator(".form-submit button[type=submit]:not([aria-disabled=true])").click();
  await page.waitForURL(/\/cases\/QL-/);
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

/** Replaces somebody's first password through the API, and returns the login. */
async function signedIn({ login, password }) {
  if (!passwords.has(login)) {
    passwords.set(login, password);
    await play.ask(login, "PUT", "/session/password", { old: password, new: ownPassword });
    passwords.set(login, ownPassword);
    await livingCookieOf(at.url, login); // the change has ended the session
  }
  return login;
}

describe("a district's first day", { concurrency: 1 }, () => {
  // Each step needs the one before. After a failure the rest is skipped, so the report ends with the cause.
  let isBroken = false;
  const step = (name, work) =>
    it(name, async (t) => {
      if (isBroken) {
        t.skip("an earlier step failed");
        return;
      }
      isBroken = true;
      await at.visit("wide", (page) => work(page, t));
      isBroken = false;
    });
  let number;

  step("leads from the printed address to the first application in at most 32 clicks", async (page, t) => {
    await page.goto("/login");
    await page.getByRole("link", { name: "创建本区和首位管理员" }).waitFor();

    await page.goto(startAddress);
    await user.type(page, { 区名称: "青岚区", 您的姓名: "示例-首任", 账号: admin });
    await user.type(page, { 密码: ownPassword, 确认密码: ownPassword });
    await both(page, "first-day-start");
    await user.click(button(page, "创建并登录"));

    const phrase = await page.locator(".recovery-phrase").innerText();
    await both(page, "first-day-phrase");
    await user.click(button(page, "我已抄录"));
    await page.getByRole("textbox", { name: "恢复口令" }).fill(phrase); // it has the focus
    await user.click(button(page, "确认口令"));

    await page.getByText("已完成 0/4").waitFor();
    await both(page, "first-day-staff");
    await user.upload(page.getByLabel("人员表文件"), staffTable);
    await user.click(page.getByRole("button", { name: /^确认导入/ }));

    await page.getByText(/^已有 6 个部门、3 个街道、30 个社区/).waitFor();
    await user.appoint(page, "准入联席会议召集人", "袁丽华");
    await user.appoint(page, "松林社区社区主任", "曾志强");
    await user.appoint(page, "运行监控", "韩志强");
    await user.appoint(page, "审计", "朱秀英");
    assert.doesNotMatch(await page.locator("main").innerText(), /法律顾问/);
    await both(page, "first-day-posts");
    await user.click(button(page, "任命 4 人并继续"));

    await button(page, "确认并继续").waitFor();
    await both(page, "first-day-rules");
    await user.click(button(page, "确认并继续"));

    await button(page, "生成登录通知").waitFor();
    await page.getByText("已完成 3/4").waitFor();
    await both(page, "first-day-people");
    await user.click(button(page, "生成登录通知"));
    await user.click(page.getByRole("button", { name: /^生\s?成$/ }));
    const saved = page.waitForEvent("download");
    await user.click(page.getByRole("link", { name: "下载登录通知" }));
    const text = readFileSync(await (await saved).path(), "utf8");
    notices = [...text.matchAll(/(.+)\r\n.+\r\n账号 (\S+)\s初始密码 (\S+)/g)].map(([, who, login, password]) => ({
      who,
      login,
      password,
    }));
    t.diagnostic(`the administrator has clicked ${user.clicks} times`);

    // The clerk comes on a computer of his own.
    const [clerk] = noticesFor("宋立新");
    await page.context().clearCookies();
    await page.goto("/login");
    await user.type(page, { 账号: clerk.login, 密码: clerk.password });
    await page.keyboard.press("Enter");
    await user.type(page, { 当前密码: clerk.password, 新密码: ownPassword, 确认新密码: ownPassword });
    await page.keyboard.press("Enter");
    passwords.set(clerk.login, ownPassword);
    await user.click(page.getByRole("link", { name: "发起" }).first());
    await user.click(page.locator(".tile", { hasText: "社区工作准入" }));
    await page.locator("#f_title").waitFor();
    t.diagnostic(`with the clerk's, there are ${user.clicks} clicks`);
    assert.ok(user.clicks <= 32, `${user.clicks} clicks`);

    await fill(page, {
      title: "小微服务网点摸底登记",
      legal: "年度统计调查项目（文号示例）",
      need: "网点分散，社区熟悉地址",
      content: "陪同统计员核对网点地址",
      start: inDays(70),
      end: inDays(100),
      person_days: "12",
      fen: "9600",
      payer: "区民政局",
      exit: "到期自动退出",
      contact: "宋立新",
    });
    await pickCommunity(page, "#f_communities");
    number = await submit(page);
  });

  step("takes that application to its community without another word from the administrator", async (page) => {
    const [clerk] = noticesFor("宋立新");
    const answers = [
      ["formal-review", "准入办", "accept"],
      ["street-hearing", "东湖街道 袁立新", "agree"],
      ["community-hearing", "柳岸社区 马红霞", "agree"],
      ["joint-review", "联审成员", "agree"],
      ["decision", "准入联席会议召集人", "agree"],
      ["publication", "准入办", "publish"],
      ["funding", "宋立新", "paid", { files: [await play.paper(clerk.login)] }],
      ["handover", "柳岸社区 马红霞", "received"],
    ];
    for (const [stage, who, answer, more] of answers) {
      const isOpen = async () =>
        (await play.ask(clerk.login, "GET", `/cases/${number}`)).tasks.some(
          (t) => t.stage === stage && t.state === "open",
        );
      assert.ok(await soon(isOpen, 30_000), `${stage} does not open`);
      assert.notEqual(noticesFor(who).length, 0, who);
      for (const notice of noticesFor(who)) {
        await play.answer(await signedIn(notice), number, stage, answer, more);
      }
    }
    await enter(page, admin, "/admin/setup");
    await page.getByText("已完成 4/4").waitFor();
    await both(page, "first-day-done");
  });

  step("offers other procedures once they are switched on, and then asks for their posts", async (page) => {
    const street = await signedIn(noticesFor("东湖街道 袁立新")[0]);
    const offer = page.locator(".tile").getByText("小额采购", { exact: true });
    await enter(page, street, "/launch");
    await page.getByText(/^本岗位无法发起的/).waitFor();
    assert.equal(await offer.count(), 0);

    await enter(page, admin, "/admin/setup");
    await button(page, "查看：开通事项并补齐岗位").click();
    for (const name of [/^居民表决/, /^两委换届/, /^购买服务/]) {
      await page.getByRole("checkbox", { name }).click();
      await page.getByRole("checkbox", { name, checked: true }).waitFor();
    }
    await page.getByRole("combobox", { name: "东湖街道法律顾问" }).waitFor();
    await both(page, "first-day-purchases");

    await enter(page, street, "/launch");
    await offer.waitFor();
  });

  step(
    "lets the head of a community propose a vote, which stands for her advice as its Party secretary",
    async (page) => {
      const head = await signedIn(noticesFor("柳岸社区 马红霞")[0]);
      await enter(page, head, "/launch/consent");
      await page.getByText(`${community} · 社区主任」的名义发起`).waitFor();
      await fill(page, {
        estate: "新华花园",
        title: "外墙与屋面改造",
        question: "是否同意改造方案？",
        effect: "更换屋面防水，从维修资金列支。",
      });
      const vote = await submit(page);

      await page.getByText("导入清册").first().waitFor();
      const events = await play.ask(head, "GET", `/cases/${vote}/events`);
      const { actor } = events.findLast((e) => e.type === "stage.left");
      assert.deepEqual([actor.user, actor.role], [head, "party.secretary"]);
    },
  );

  step("lets a street begin an election and a purchase, and shows them to its leader", async (page) => {
    const street = await signedIn(noticesFor("东湖街道 袁立新")[0]);
    await enter(page, street, "/launch/election");
    await pickCommunity(page, "#f_community");
    await fill(page, { term: "7", day: inDays(90) });
    await page.getByRole("radio", { name: "居民代表会议" }).check();
    const election = await submit(page);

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
    await submit(page);

    await go(page, "/desk");
    await decide(page, election, "公布审计结果", () => page.locator("#opinion").fill("审计没有发现问题。"));

    await enter(page, await signedIn(noticesFor("东湖街道 胡明")[0]), "/");
    await page
      .locator(".page-head")
      .getByText(/^东湖街道，/)
      .waitFor();
    await page.getByRole("region", { name: "各事项" }).getByRole("link", { name: "合计在办 4" }).click();
    await page.locator(".case-table tr", { hasText: election }).waitFor();
  });

  step("takes the district's own list, and lets nobody use the address again", async (page) => {
    await enter(page, await signedIn(noticesFor("准入办")[0]), "/lists");
    await button(page, "导入新版清单").click(); // the admitted work is on a list already
    await page.getByLabel("清单文件").setInputFiles(listTable);
    await page.getByRole("button", { name: "确认差异，公布新版清单" }).click();
    await told(page, "已公布清单");

    await go(page, startAddress.replace(at.url, ""));
    await page.getByText("本系统已启用，该网址已失效。").waitFor();
  });
});
