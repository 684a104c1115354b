// Between two elections in the browser: the recall of a member, from the petition to the count.
import assert from "node:assert/strict";
import { it } from "node:test";
import { enter, serving, shot } from "./browser.mjs";
import { Play } from "./play.mjs";

const [street, chair, organiser, witness] = ["jd02.wei", "sq0201.xie", "sq0201.chi", "sq0201.luo"];
const day = 24 * 60 * 60_000;

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

const form = async (login, number) => (await play.ask(login, "GET", `/cases/${number}`)).filing.form;
const today = async () => (await play.ask(street, "GET", "/clock")).now;
const later = async (days) => new Date(Date.parse(await today()) + days * day).toISOString().slice(0, 10);

/** Waits until there is a ballot whose sheets can be entered. */
async function opens(number) {
  for (let left = 100; left > 0; left--) {
    if ((await play.ask(organiser, "GET", `/elections/${number}`)).ballots.length > 0) {
      return;
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  assert.fail(`${number} has no ballot`);
}

/** Types a date as somebody without a mouse does. */
async function date(page, field, value) {
  await page.locator(field).fill(value);
  await page.locator(field).press("Enter");
}

let number;

it("takes a recall only from enough people", () =>
  at.visit("wide", async (page) => {
    await enter(page, chair, "/launch/recall");
    await page.locator("#f_community").click();
    await page.locator(".ant-select-item-option", { hasText: "潮声社区" }).last().click();
    await page.getByRole("button", { name: "增加一项" }).first().click();
    await page.locator("#f_people_0_name").fill("示例-沈安");
    await page.getByRole("radio", { name: "委员", exact: true }).check();
    await page.locator("#f_serving").fill("7");
    await page.locator("#f_reasons").fill("连续半年不公开账目。");
    await date(page, "#f_received", (await today()).slice(0, 10));
    await page.getByRole("radio", { name: /^有选举权的居民/ }).check();
    await page.locator("#f_signed").fill("239");
    await page.locator("#f_all").fill("2400");
    await page.getByText("至少需 240 人").first().waitFor();
    await shot(page, "recall-form-wide");
    await page.locator("#f_signed").fill("240");
    await page.getByText("至少需 240 人").first().waitFor({ state: "detached" });
    await page.getByRole("button", { name: "提交核实" }).click();
    await page.waitForURL(/\/cases\/XW-BM/);
    number = decodeURIComponent(page.url().split("/").at(-1));
  }));

it("has the vote on it counted by two people", async () => {
  await play.answer(street, number, "check", "accept");
  await play.comes(street, number, "defence");
  await play.answer(street, number, "defence", "submit", {
    form: { ...(await form(street, number)), defence: "账目已经补公开。" },
  });
  await play.comes(chair, number, "call");
  const voting = {
    mode: "all_voters",
    voters: 2400,
    day: await later(12),
    hours: "8:00 至 17:00",
    stations: [{ name: "一站", place: "党群服务中心" }],
  };
  await play.answer(chair, number, "call", "submit", { form: { ...(await form(chair, number)), ...voting } });
  await play.ask("ops.bai", "POST", "/clock/jump", { to: `${voting.day}T18:00:00+08:00` });
  await opens(number);
  for (const [size, who] of [
    ["wide", organiser],
    ["phone", witness],
  ]) {
    await at.visit(size, async (page) => {
      await enter(page, who, `/elections/${encodeURIComponent(number)}`);
      await page.getByRole("button", { name: /一站：录入/ }).click();
      assert.equal(await page.getByRole("button", { name: "添加另选他人" }).count(), 0, "nobody else can be recalled");
      for (const [label, n] of Object.entries({
        发出选票: 1410,
        收回选票: 1400,
        "罢免 示例-沈安 赞成": 701,
        "罢免 示例-沈安 反对": 600,
        "罢免 示例-沈安 弃权": 0,
        无效票: 99,
        弃权票: 0,
      })) {
        await page.getByLabel(label, { exact: true }).fill(String(n));
      }
      await shot(page, `recall-count-${size}`);
      await page.getByRole("button", { name: "提交计票单" }).click();
      const state = size === "wide" ? "待第二人录入" : "待监票人确认"; // the count ends with the second entry
      await page.getByText(state).first().waitFor();
    });
  }
  await play.comes(witness, number, "witness");
  await play.answer(witness, number, "witness", "agree");
  await at.visit("phone", async (page) => {
    await enter(page, street, `/elections/${encodeURIComponent(number)}`);
    await page.getByText("示例-沈安被罢免。").waitFor();
    await page.getByText("罢免通过").waitFor();
    await shot(page, "recall-result-phone");
  });
});

it("opens a by-election by itself when too few members are left, and asks for no more than the open seats", async () => {
  const [office, elects] = [street, "sq0202.deng"];
  const since = (await today()).slice(0, 10);
  const gone = {
    community: "0202",
    name: "示例-韩平",
    cause: "sentence",
    day: since,
    proof: "判决书（文号示例）",
    serving: 5,
  };
  const parent = (await play.ask(office, "POST", "/cases", { kind: "departure", form: gone })).number;
  await play.answer(office, parent, "verify", "agree");
  await play.comes(office, parent, "change");
  await play.answer(office, parent, "change", "publish");
  let child;
  for (let left = 100; !child && left > 0; left--) {
    child = (await play.ask(office, "GET", "/elections")).items.find((e) => e.case.kind === "by-election")?.case.number;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  await play.comes(elects, child, "scheme");
  await at.visit("phone", async (page) => {
    await enter(page, office, "/elections");
    await page.getByText("投票日尚未确定").first().waitFor();
    await shot(page, "by-election-list-phone");
    await enter(page, elects, `/cases/${encodeURIComponent(child)}`);
    await page
      .locator(".actions")
      .getByRole("button", { name: /^办理：/ })
      .click();
    await page.locator("#f_size").fill("5");
    await page.locator("#f_members").fill("2");
    await shot(page, "by-election-scheme-phone");
  });
  const sitting = ["甲", "乙", "丙", "丁"].map((name, i) => ({
    name: `示例-${name}`,
    office: i ? "member" : "chair",
    sex: i ? "male" : "female",
  }));
  const scheme = {
    ...(await form(elects, child)),
    mode: "resident_reps",
    representatives: Array.from({ length: 60 }, (_, i) => `示例-代表${i + 1}`),
    day: await later(40),
    size: 5,
    sitting,
    chairs: 0,
    vices: 0,
    members: 2,
  };
  await assert.rejects(play.answer(elects, child, "scheme", "submit", { form: scheme }), /缺 1 名：不得补选 2 名/);
  await play.answer(elects, child, "scheme", "submit", { form: { ...scheme, members: 1 } });
  await play.comes(elects, child, "nomination"); // sitting representatives do not register
  await at.visit("wide", async (page) => {
    await enter(page, elects, `/elections/${encodeURIComponent(child)}`);
    await page.getByText("提名候选人最后一天").first().waitFor();
    await shot(page, "by-election-days-wide");
  });
  await at.visit("wide", async (page) => {
    await enter(page, office, `/cases/${encodeURIComponent(parent)}`);
    await page.getByText(child).first().waitFor();
    await shot(page, "departure-case-wide");
  });
});
