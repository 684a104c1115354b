// 换届选举 in the browser: the board of a street, and a count sheet that two people enter apart.
import assert from "node:assert/strict";
import { it } from "node:test";
import { choose, enter, overflow, serving, shot, told } from "./browser.mjs";
import { pressMore } from "./case.mjs";
import { Play } from "./play.mjs";

const [street, chair, organiser, witness] = ["jd02.wei", "sq0201.xie", "sq0201.chi", "sq0201.luo"];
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

const second = { street, chair: "sq0202.zou", organiser: "sq0202.deng" }; // 灯塔社区, which still has to bring its voters' roll

/** Answers a stage as soon as a case has come to it, with its application as it stands then. */
function taking(play, { number, form }) {
  return async (login, stage, answer, more = {}, fields) => {
    Object.assign(form, fields);
    for (let left = 100; ; left--) {
      const { tasks } = await play.ask(login, "GET", `/cases/${number}`);
      if (left === 0 || tasks.some((t) => t.stage === stage && t.state === "open")) {
        return play.answer(login, number, stage, answer, fields ? { ...more, form } : more);
      }
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  };
}

/** Brings a voters' roll: 2,400 people in four groups. */
async function enrol(play, number) {
  const rows = Array.from(
    { length: 2400 },
    (_, i) =>
      `示例-选${i + 1},990101********${String(i).padStart(4, "0")},1970-01-01,${(i % 4) + 1}组,${i + 1}-101,本地户籍`,
  );
  const table = new File([["姓名,身份证号,出生日期,居民小组,房号,类别", ...rows].join("\n")], "选民.csv");
  await play.send(organiser, `/elections/${number}/roll`, { file: table, accept: "true" });
}

let number;
const at = serving(async (url) => {
  const play = new Play(url);
  const to = (moment) => play.ask("ops.bai", "POST", "/clock/jump", { to: `${moment}:00+08:00` });
  const form = { community: "0201", term: 7, day: "2026-11-22", chooser: "representatives" };
  await to("2026-09-23T09:00");
  number = (await play.ask(street, "POST", "/cases", { kind: "election", form })).number;
  const take = taking(play, { number, form });
  second.form = { ...form, community: "0202" };
  second.number = (await play.ask(street, "POST", "/cases", { kind: "election", form: second.form })).number;
  await take(street, "audit", "publish", { opinion: "审计没有发现问题。" });
  await take(chair, "committee", "submit", {}, { organisers: ["示例-池选", "示例-苗一", "示例-苗二"] });
  await take(organiser, "method", "submit", {}, { mode: "all_voters", chairs: 1, vices: 1, members: 3 });
  const other = taking(play, second);
  await other(second.street, "audit", "publish", { opinion: "审计没有发现问题。" });
  await other(second.chair, "committee", "submit", {}, { organisers: ["示例-邓选", "示例-苗一", "示例-苗二"] });
  await other(second.organiser, "method", "submit", {}, { mode: "all_voters", chairs: 1, vices: 1, members: 3 });
  await to("2026-10-28T09:00");
  await enrol(play, number);
  await take(organiser, "roll", "submit", {}, { voters: 2400 });
  await take(organiser, "nomination", "submit", {}, { people });
  await to("2026-11-02T09:00");
  await take(street, "vetting", "agree");
  await to("2026-11-16T09:00");
  const stations = [{ name: "第一投票站", place: "潮声社区党群服务中心" }];
  await take(organiser, "final", "submit", {}, { hours: "8:00 至 18:00", stations });
  await take(organiser, "candidates_meeting", "submit", { opinion: "11月20日晚在党群服务中心召开，提问都已回答。" });
  await to("2026-11-22T19:00");
  for (let left = 100; left > 0; left--) {
    if ((await play.ask(organiser, "GET", `/elections/${number}`)).ballots.length > 0) {
      return;
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
});

const board = () => `/elections/${encodeURIComponent(number)}`;

const votes = new Map([1000, 450, 900, 500, 1100, 900, 751, 750].map((n, i) => [people[i].name, n]));

/** Types a count sheet by keyboard alone, from the first cell, which has the focus. The last Enter leads to the explanation. */
async function type(page, returned) {
  const cells = [1510, returned];
  for (const office of ["主任", "副主任", "委员"]) {
    const names = await page.getByRole("group", { name: office, exact: true }).getByRole("rowheader").allTextContents();
    cells.push(...names.map((name) => votes.get(name)), 0, 0);
  }
  for (const n of cells) {
    await page.keyboard.insertText(String(n));
    await page.keyboard.press("Enter");
  }
  assert.equal(await page.getByLabel("委员 示例-葛成 赞成", { exact: true }).inputValue(), "751");
  await page
    .getByText(/尚有 \d+ 张未计入/)
    .first()
    .waitFor();
  await page.keyboard.insertText("空白票没有登记，领票只登记了一部分");
  await page.getByRole("button", { name: "提交计票单" }).click();
  await page.getByRole("button", { name: "提交计票单" }).waitFor({ state: "detached" });
}

it("notes on a phone who has collected a ballot paper", async () => {
  const play = new Play(at.url);
  const table = `${board()}/ballots/1/voters`;
  for (const no of ["00001", "00002", "00601"]) {
    await play.ask(witness, "PUT", `${table}/${no}`, { station: "第一投票站" });
  }
  await at.visit("phone", async (page) => {
    await enter(page, organiser, board());
    await page.getByText("已领票").waitFor();
    await shot(page, "election-came-phone");
    await page.getByRole("button", { name: "登记领票" }).click();
    await page.getByLabel("查找选民").fill("77");
    await page.getByRole("button", { name: "示例-选77 领票", exact: true }).waitFor();
    await shot(page, "election-table-phone");
    await page.getByRole("button", { name: "示例-选77 领票", exact: true }).click();
    await page.getByText("已登记领票").waitFor();
    assert.equal(await overflow(page), 0);
    await shot(page, "election-table-noted-phone");
    await page.getByRole("button", { name: "撤销" }).click();
    await page.getByText("已登记领票").waitFor({ state: "detached" });
  });
});

it("shows a street where each of its communities stands", () =>
  at.visit("wide", async (page) => {
    await enter(page, street, "/elections");
    await page.getByText("今天投票").first().waitFor();
    await page.getByRole("region", { name: /正在投票/ }).waitFor();
    await shot(page, "elections-wide");
    await page.getByRole("link", { name: "潮声社区第 7 届居民委员会换届选举" }).first().click();
    await page.getByText("尚未录入").waitFor();
  }));

it("tells a resident on the day itself when and where to vote", () =>
  at.visit("phone", async (page) => {
    await page.goto(`${at.url}/gs/${encodeURIComponent(number)}`);
    const voting = page.getByRole("region", { name: "投票时间和地点" });
    await voting.getByText("今天是投票日").waitFor();
    await voting.getByText("潮声社区党群服务中心").waitFor();
    const { bottom } = await voting.evaluate((e) => e.getBoundingClientRect().toJSON());
    assert.ok(bottom < 844, "all of it is seen without scrolling");
    await shot(page, "election-today-phone");
  }));

it("lists the communities whose terms end soon, and opens their renewal", async () => {
  const other = "jd01.jin"; // whose communities elect nobody yet
  await at.visit("wide", async (page) => {
    await enter(page, other, "/elections/terms");
    const day = page.getByLabel("批量填写的届满日期");
    await day.fill("2027-03-01");
    await day.press("Enter");
    await page.getByRole("button", { name: "批量填入（3 个未填社区）" }).click();
    await shot(page, "election-terms-wide");
    await page.getByRole("button", { name: "保存 3 个社区的日期" }).click();
    await told(page, "届满日期已保存");
    await page.getByRole("link", { name: "换届选举", exact: true }).click();
    await page.getByText("任期将满，尚未部署换届").waitFor();
    await shot(page, "election-ending-wide");
    await page.getByRole("button", { name: "发起换届工作" }).click();
    await page.getByRole("heading", { name: "换届工作", level: 1 }).waitFor();
    await page.getByText("槐荫社区").first().waitFor();
    await shot(page, "election-renewal-wide");
  });
  await at.visit("phone", async (page) => {
    await enter(page, other, "/elections/terms");
    await page.getByLabel("槐荫社区届满日期").waitFor();
    await shot(page, "election-terms-phone");
    await page.goto(`${at.url}/elections`);
    await page.getByText("任期将满，尚未部署换届").waitFor();
    await shot(page, "election-ending-phone");
  });
});

it("has a count sheet entered by two people, and says where they differ", async () => {
  await at.visit("wide", async (page) => {
    await enter(page, organiser, board());
    await page
      .getByRole("region", { name: /^选举 / })
      .getByRole("button", { name: "预览" })
      .click();
    await page.getByText("唱票人：").first().waitFor(); // signs the paper from which both read
    await shot(page, "election-sheet-print-wide");
    await page.goBack();
    await page.getByRole("button", { name: /第一投票站：录入/ }).click();
    await page.getByRole("button", { name: "提交计票单" }).click();
    await page.getByText("请填写发出和收回的选票数").waitFor();
    await page.getByLabel("发出选票", { exact: true }).focus(); // it may stay empty, so the refusal has passed over it
    await type(page, 1499);
    await page.getByText("待第二人录入").waitFor();
    await shot(page, "election-count-wide");
  });
  await at.visit("phone", async (page) => {
    await enter(page, witness, board());
    await page.getByRole("button", { name: /第一投票站：录入/ }).click();
    assert.equal(
      await page.getByLabel("发出选票", { exact: true }).inputValue(),
      "",
      "nobody copies what another has read",
    );
    await shot(page, "election-sheet-phone");
    await type(page, 1500);
    await page.getByText("录入不一致").waitFor();
    await page.getByRole("list", { name: "第一投票站不一致的项目" }).getByText("收回选票").waitFor();
    assert.equal(await page.getByText("1499").count(), 0, "the other's figure is nowhere");
    await shot(page, "election-differ-phone");
  });
  await at.visit("wide", async (page) => {
    await enter(page, organiser, board());
    await page.getByRole("button", { name: /第一投票站：更正/ }).click();
    await page.getByLabel("收回选票", { exact: true }).fill("1500");
    await page.getByRole("button", { name: "提交计票单" }).click();
    await page.getByText("待监票人确认").first().waitFor();
  });
});

it("has the result confirmed and filed, and the certificates printed", async () => {
  const certificates = (page) =>
    page.getByRole("list", { name: "文书" }).getByRole("listitem").filter({ hasText: "当选证书" });
  const act = taking(new Play(at.url), { number, form: {} });
  await act(witness, "witness", "agree", { opinion: "已当面核对封存的选票。" });
  await at.visit("wide", async (page) => {
    await enter(page, street, board());
    await page.getByText("示例-沈安当选").first().waitFor();
    await certificates(page).getByText("街道备案后").waitFor();
    await act(street, "review", "agree", { opinion: "已核实。" });
    await certificates(page).getByRole("button", { name: "预览" }).click();
    await page.getByText("任期五年").first().waitFor();
    await shot(page, "election-certificates-wide");
  });
  await at.visit("phone", async (page) => {
    await enter(page, street, `/cases/${encodeURIComponent(number)}?tab=documents`);
    await page.getByRole("listitem").filter({ hasText: "当选证书" }).getByRole("button", { name: "预览" }).click();
    await page.getByText("任期五年").first().waitFor();
    await shot(page, "election-certificates-phone");
  });
});

const voters = `姓名,身份证号,居民小组,房号,类别,性别
示例-陈一,990101196103020011,1组,3-1-201,本地户籍,男
示例-林二,990101198811200020,1组,3-1-202,非户籍常住,女
示例-周三,99010120081122003X,2组,5-2-102,本地户籍,男
示例-吴四,990101200811230043,2组,5-2-102,本地户籍,女
`;

it("takes a voters' roll as a table, leaves out who may not vote, and is corrected person by person", async () => {
  const page = `/elections/${encodeURIComponent(second.number)}/roll`;
  await at.visit("wide", async (p) => {
    await enter(p, second.organiser, page);
    await p
      .getByLabel("选民名单文件")
      .setInputFiles({ name: "选民.csv", mimeType: "text/csv", buffer: Buffer.from(voters) });
    await p.getByLabel("导入预览").getByText("未满 18 周岁").waitFor();
    await shot(p, "election-roll-report-wide");
    await p.getByRole("button", { name: "确认导入 3 人" }).click();
    await p.getByRole("button", { name: "除名 示例-林二" }).click();
    await p.getByLabel("原因（记入名单变更记录）").fill("已迁出");
    await p.getByRole("button", { name: "除名", exact: true }).click();
    await p.getByText("第 2 版").first().waitFor();
    await shot(p, "election-roll-wide");
    await p.goto(`${at.url}${page}/print`);
    await p.getByText("示例-陈一").waitFor();
    await shot(p, "election-roll-print-wide");
  });
  await at.visit("phone", async (p) => {
    await enter(p, second.organiser, page);
    await p.getByText("示例-周三").waitFor();
    await shot(p, "election-roll-phone");
  });
});

it("picks nominees from the roll, and asks which namesake is meant", async () => {
  const play = new Play(at.url);
  const take = taking(play, second);
  await play.ask(street, "POST", `/cases/${second.number}/actions`, { action: "amend", stage: "move_day" });
  await take(street, "move_day", "submit", { opinion: "选民名单没有按期公布。" }, { day: "2026-12-20" });
  await take(second.organiser, "roll", "submit", {}, { voters: 2 });
  const nominee = { name: "示例-陈一", office: "member", sex: "male", by: "party" };
  await take(second.organiser, "nomination", "submit", {}, { people: [nominee, ...people] });
  await play.ask(second.organiser, "POST", `/elections/${second.number}/roll/corrections`, {
    why: "漏登",
    add: [{ name: "示例-陈一", id: "990101198811200020", group: "2组", kind: "local" }],
  });
  await at.visit("wide", async (page) => {
    await enter(page, second.organiser, `/cases/${second.number}`);
    await pressMore(page, "继续登记提名");
    const question = page.getByText("选民名单上有 2 位示例-陈一").first();
    await question.waitFor();
    await shot(page, "election-namesake-wide");
    await page.getByLabel("第 1 项的姓名", { exact: true }).click();
    await page.locator(".ant-select-item-option", { hasText: "00001" }).click();
    await question.waitFor({ state: "detached" });
    await choose(page, page.getByLabel("职务", { exact: true }), "委员");
    await choose(page, page.getByLabel("提名方式", { exact: true }), "社区党组织");
    await page.getByLabel("加入候选人").fill("示例-周三、示例-外人");
    await page.getByLabel("加入候选人").press("Enter");
    await page.getByLabel("第 10 项的姓名", { exact: true }).waitFor();
    await page.getByText("选民名单中未找到“示例-外人”").waitFor();
    await page.getByRole("button", { name: "保存名单，提名截止后交街道审查" }).click();
    await told(page, "尚有未加入的人员");
    await page.getByLabel("加入候选人").clear();
    await page.getByRole("button", { name: "保存名单，提名截止后交街道审查" }).click();
    await told(page, "已办理");
  });
  const { filing } = await play.ask(street, "GET", `/cases/${second.number}`);
  assert.equal(filing.form.people[0].no, "00001");
  assert.deepEqual(filing.form.people.slice(9), [
    { name: "示例-周三", no: "00003", office: "member", by: "party", sex: "male" },
  ]);
});

it("shows a resident the notices on a phone, without an account", () =>
  at.visit("phone", async (page) => {
    await page.goto(`${at.url}/gs/${encodeURIComponent(number)}`);
    await page.getByRole("heading", { level: 1, name: "潮声社区第 7 届居民委员会换届选举" }).waitFor();
    await shot(page, "election-notices-phone");
    const links = page.getByRole("navigation", { name: "全部公告" }).getByRole("link");
    for (const box of await links.evaluateAll((all) => all.map((a) => a.getBoundingClientRect().height))) {
      assert.ok(box >= 44, "a link is too low for a thumb");
    }
    const small = await page.evaluate(() =>
      [...document.querySelectorAll("main *")]
        .filter((e) => [...e.childNodes].some((n) => n.nodeType === 3 && n.data.trim()))
        .map((e) => Number.parseFloat(getComputedStyle(e).fontSize))
        .filter((size) => size < 18),
    );
    assert.deepEqual(small, [], "words that are too small to read without glasses");
    await links.filter({ hasText: "投票时间和地点" }).click();
    const notice = page.getByRole("article").filter({ has: page.getByRole("heading", { name: /投票时间和地点/ }) });
    await notice.getByText(/8:00 ?至 ?18:00/).waitFor();
    const top = () => notice.evaluate((e) => e.getBoundingClientRect().top);
    assert.ok(Math.abs(await top()) < 100, "the link leads to its notice");
    await notice.getByRole("link", { name: "返回全部公告" }).click();
    assert.ok((await top()) > 100, "and back");
  }));
