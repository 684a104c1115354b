// Work that follows a person's posts: one confirmation for adjacent stages, named enterers, and the posts after an election.
import assert from "node:assert/strict";
import { it } from "node:test";
import { enter, overflow, serving, shot, told } from "./browser.mjs";
import { Play, soon } from "./play.mjs";
import { organiser, secretary, Vote } from "./vote.mjs";

const admin = "admin.shui";
let play;
let kind;

/** Publishes a procedure that the secretary and, above an amount, the director sign before the street. */
async function publishSignatures() {
  const draft = await play.ask(admin, "POST", "/definitions", { template: "simple" });
  const { definition } = draft;
  const signs = (name, title, role, when) => ({
    name,
    when,
    ask: { ...definition.order[0].ask, title, who: { role, at: "initiator" } },
  });
  definition.starts = ["grid.worker"];
  definition.form.push({ name: "total", title: "金额", type: "money" });
  definition.order.unshift(
    signs("first", "书记签字", "party.secretary"),
    signs("second", "主任签字", "community.director", [{ of: "total", more_than: 1000 }]),
  );
  const path = `/definitions/${draft.kind}`;
  const saved = await play.ask(admin, "PUT", path, { revision: draft.revision, definition });
  const { revision } = await play.ask(admin, "POST", `${path}/versions`, { revision: saved.revision });
  await play.ask("ops.bai", "POST", `${path}/review`, { revision, agree: true });
  return draft.kind;
}

const at = serving(async (url) => {
  play = new Play(url);
  await play.ask(admin, "POST", "/posts", {
    user: secretary,
    unit: "0103",
    role: "community.director",
    from: "2026-01-01",
  });
  kind = await publishSignatures();
});

const tasksOf = async (login, number) => (await play.ask(login, "GET", `/cases/${number}`)).tasks;
const openTask = (login, number, stage) =>
  soon(async () => (await tasksOf(login, number)).find((t) => t.stage === stage && t.state === "open"), 30_000);

/** Agrees at a stage in one tap, together with the one that is announced, and returns who has answered the case's tasks. */
async function signBoth(page, number, stage, announced) {
  const { id } = await openTask(secretary, number, stage);
  await page.goto("about:blank"); // as from a message, and without the last test's confirmation
  await enter(page, secretary, `/cases/${number}?act=${id}`);
  await page.getByText(announced).waitFor();
  assert.equal(await overflow(page), 0);
  await shot(page, `signatures-${stage}-${page.viewportSize().width}`);
  await page.getByRole("button", { name: "一并签署 2 个环节" }).click();
  await page.getByText(/^已办理：.+、/).waitFor();
  const done = (await tasksOf(secretary, number)).filter((t) => t.state === "done");
  return done.map((t) => `${t.holder.role} ${t.actor_user}`).sort();
}

const both = [`community.director ${secretary}`, `party.secretary ${secretary}`];

for (const size of ["wide", "phone"]) {
  it(`signs two stages of a definition at once (${size})`, () =>
    at.visit(size, async (page) => {
      const form = { matter: `购买文具（${size}）`, reason: "用完了。", total: 5000 };
      const { number } = await play.ask("wg0103.yu", "POST", "/cases", { kind, form });
      const announced = "主任签字：以「听雨社区 · 社区主任」的名义答复「同意」";
      assert.deepEqual(await signBoth(page, number, "first", announced), both);
    }));
}

it("lets a named grid worker make the second entry of a paper ballot", async () => {
  const vote = new Vote(at.url);
  await vote.propose();
  await vote.importRoll();
  await vote.open();
  await at.visit("wide", async (page) => {
    await enter(page, organiser, `/polls/${vote.number}?tab=ballots`);
    await page.getByLabel("指定录票人员").fill("俞网");
    await page.getByRole("option", { name: /俞网/ }).click();
    await vote.until("the enterer", async () => (await vote.board()).enterers?.length === 1);
  });
  await vote.ask(organiser, "POST", `/polls/${vote.number}/sheets`, { voter: "0001", choice: "yes" });
  await at.visit("phone", async (page) => {
    await enter(page, "wg0103.yu", `/polls/${vote.number}/paper`);
    await page.getByRole("button", { name: "0001 号" }).click();
    await page.keyboard.press("1");
    await shot(page, "paper-entry");
    await page.keyboard.press("Enter");
    await page.getByText("0001 号两次录入一致").waitFor();
    assert.equal(await overflow(page), 0);
  });
  const stages = (await tasksOf(organiser, vote.number)).map((task) => task.stage);
  assert.ok(!stages.includes("second-entry"), "a post is asked although somebody is named");
});

/** Plays an election in 潮声社区 until the witness has confirmed that 示例-沈安 is its chair. */
async function electNewChair() {
  const [street, director, committee, witness] = ["jd02.wei", "sq0201.xie", "sq0201.chi", "sq0201.luo"];
  const offices = { chair: ["沈安", "韩平"], vice_chair: ["丁原", "白桦"], member: ["苏兰", "潘宁", "葛成", "范亮"] };
  const people = Object.entries(offices).flatMap(([office, names]) =>
    names.map((name) => ({ name: `示例-${name}`, office, sex: "female", by: "party" })),
  );
  const to = (moment) => play.ask("ops.bai", "POST", "/clock/jump", { to: `${moment}:00+08:00` });
  await to("2027-03-24T09:00");
  const form = { community: "0201", term: 7, day: "2027-05-23", chooser: "representatives" };
  const { number } = await play.ask(street, "POST", "/cases", { kind: "election", form });
  const take = async (login, stage, answer, more) => {
    await openTask(login, number, stage);
    await play.answer(login, number, stage, answer, more);
  };
  await take(street, "audit", "publish", { opinion: "审计没有发现问题。" });
  await take(director, "committee", "submit", { form: { organisers: ["示例-池选", "示例-苗一", "示例-苗二"] } });
  await take(committee, "method", "submit", { form: { mode: "all_voters", chairs: 1, vices: 1, members: 3 } });
  await play.comes(committee, number, "roll");
  await take(committee, "roll", "submit", { form: { voters: 2400 } });
  await take(committee, "nomination", "submit", { form: { people } });
  await play.comes(street, number, "vetting");
  await take(street, "vetting", "agree");
  await to("2027-05-17T09:00");
  await take(committee, "decision", "submit");
  const stations = [{ name: "一站", place: "党群服务中心" }];
  await take(committee, "final", "submit", { form: { people, hours: "8:00 至 18:00", stations } });
  await take(committee, "candidates_meeting", "submit", { opinion: "已经召开。" });
  await to("2027-05-23T19:00");
  await openTask(committee, number, "count");
  const lines = Object.entries(offices).map(([office, names]) => ({
    office,
    votes: names.map((name, i) => ({ name: `示例-${name}`, for: i < names.length - 1 ? 1500 - i : 500 })),
  }));
  const sheet = { station: "一站", explanation: "已核对。", count: { issued: 2000, returned: 2000, offices: lines } };
  for (const login of [committee, witness]) {
    await play.ask(login, "POST", `/elections/${number}/ballots/1/sheets`, sheet);
  }
  await take(witness, "witness", "agree");
  await openTask(street, number, "handover");
  return number;
}

it("changes the director's post in one step, and then the new chair gets the committee's tasks", async () => {
  const number = await electNewChair();
  await at.visit("wide", async (page) => {
    await enter(page, admin, "/desk");
    const list = page.getByRole("region", { name: "换届后待调整岗位" });
    await list.getByRole("button", { name: "为示例-沈安新建账号" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("账号", { exact: true }).fill("sq0201.shen");
    await dialog.getByLabel("初始密码").fill("Chao-sheng-2027!");
    await dialog.getByRole("button", { name: "新建账号" }).click();
    await list.getByText("即日起由示例-沈安担任").waitFor();
    await list.getByText("免去示例-谢潮的「潮声社区 社区主任」").waitFor();
    await dialog.waitFor({ state: "hidden" });
    await shot(page, "due-posts");
    await list.getByRole("button", { name: "确认调整 1 个岗位" }).click();
    await told(page, "已调整 1 个岗位");
    await list.waitFor({ state: "hidden" });
  });
  assert.ok(await openTask("jd02.wei", number, "handover"));
  const [chair] = await play.ask(admin, "GET", "/users?text=sq0201.shen");
  assert.deepEqual(
    chair.posts.map((p) => `${p.unit} ${p.role}`),
    ["0201 community.director"],
  );
});
