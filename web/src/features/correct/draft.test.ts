import { expect, it } from "vitest";
import type { Filing } from "../../api/types";
import type { Preview } from "./api";
import { changedOpinions, changedValues, groupChoices, groupRefusals, hasConsequences, submitLabel } from "./draft";

const form = {
  title: "助餐",
  term: "temporary",
  end: "2026-12-20",
  budget: 96_000_000,
  votes: [{ name: "丁一", for: 7 }],
};
const titles = {
  note: "备注",
  title: "名称",
  term: "期限",
  end: "结束日期",
  why: "长期的理由",
  budget: "预算",
  votes: "得票",
};
const filing = {
  form,
  schema: { properties: Object.fromEntries(Object.entries(titles).map(([field, title]) => [field, { title }])) },
  ui: { widgets: { budget: "money" }, when: { end: { term: "temporary" }, why: { term: "standing" } }, later: ["end"] },
} as unknown as Filing;
const fields = Object.entries(titles)
  .sort()
  .map(([field, title]) => ({
    field,
    title,
    step: field === "budget" ? "预算审核" : "发起",
    allowed: field !== "budget",
  }));

const listed = (search: string, now: Record<string, unknown> = form) =>
  groupChoices(fields, [], filing, now, search, String).map((g) => `${g.step}：${g.choices.map((c) => c.field)}`);

it("lists the user's own steps first, with filled fields before empty ones, and only those that the form asks for", () => {
  expect(listed("")).toEqual(["发起：title,term,end,votes,note", "预算审核：budget"]);
  expect(listed("理由", { ...form, term: "standing" })).toEqual(["发起：why"]);
});

it("finds a field by its wrong value, an amount also without its commas", () => {
  expect(listed("助餐")).toEqual(["发起：title"]);
  expect(listed("960000")).toEqual(["预算审核：budget"]);
});

const opinions = [{ task: "T.3", step: "离任审计", title: "离任审计的意见", text: "结余 35 万元。" }];

it("lists an opinion with the fields, and sends it only if it differs", () => {
  expect(groupChoices(fields, opinions, filing, form, "35 万", String)).toMatchObject([
    { step: "离任审计", choices: [{ field: "T.3", allowed: true }] },
  ]);
  expect(changedOpinions(opinions, { "T.3": { task: "T.3", text: "结余 35 万元。 " } })).toEqual([]);
  const wrongFile = { task: "T.3", text: "结余 35 万元。", wrong_files: ["F1"] };
  expect(changedOpinions(opinions, { "T.3": wrongFile })).toEqual([wrongFile]);
  expect(changedOpinions(opinions, { "T.3": { task: "T.3", text: "结余 53 万元。" } })).toEqual([
    { task: "T.3", text: "结余 53 万元。" },
  ]);
});

it("sends an earlier day only if it differs", () => {
  const day = { is: "2026-09-01", earliest: "2026-08-30", latest: "2026-09-04" };
  const opinions = [{ task: "T.3", step: "验收", title: "验收的办理日期", text: "", day }];
  expect(changedOpinions(opinions, { "T.3": { task: "T.3", text: "", day: day.is } })).toEqual([]);
  const right = { task: "T.3", text: "", day: "2026-09-03" };
  expect(changedOpinions(opinions, { "T.3": right })).toEqual([right]);
});

it("puts what can be corrected before final fields, and says each refusal once", () => {
  const locked = fields.map((f) => ({ ...f, step: "发起", allowed: f.field === "note", why_not: "表决已经开始" }));
  const choices = groupChoices(locked, [], filing, form, "", String)[0]?.choices ?? [];
  expect(choices[0]?.field).toBe("note");
  expect(groupRefusals(choices)).toEqual([
    { why: "表决已经开始", titles: ["名称", "期限", "结束日期", "预算", "得票"] },
  ]);
});

it("sends only what differs, and null for an emptied field", () => {
  const sent = (typed: Record<string, unknown>) => changedValues(fields, filing, form, typed);
  expect(sent({ title: "助餐", note: "", votes: [{ for: 7, absent: false, name: "丁一" }] })).toEqual({});
  expect(sent({ title: undefined, votes: [{ name: "丁一", for: 70 }] })).toEqual({
    title: null,
    votes: [{ name: "丁一", for: 70 }],
  });
});

it("empties a field that the corrected form no longer asks for", () => {
  expect(changedValues(fields, filing, form, { term: "standing" })).toEqual({ term: "standing", end: null });
});

const plain: Preview = {
  ok: true,
  findings: [],
  changes: [],
  confirmers: [],
  goes_back: false,
  again: [],
  notices: [],
  reissued: [],
};
const street = { holder: { unit: "01", unit_name: "梧桐里街道", role_name: "负责人" }, why: "" };

it("says on the button who confirms", () => {
  expect(submitLabel(plain)).toBe("更正");
  expect(submitLabel({ ...plain, confirmers: [street] })).toBe("提交更正，送梧桐里街道的负责人确认");
  expect(submitLabel({ ...plain, confirmers: [street, street] })).toBe("提交更正，送梧桐里街道的负责人等 2 方确认");
});

it("wants a preview read if somebody confirms, a notice goes out or there is a warning", () => {
  expect(hasConsequences(plain)).toBe(false);
  expect(hasConsequences({ ...plain, confirmers: [street] })).toBe(true);
  expect(hasConsequences({ ...plain, notices: [{ title: "更正公告", body: [] }] })).toBe(true);
  expect(hasConsequences({ ...plain, findings: [{ level: "warn", code: "", message: "" }] })).toBe(true);
});

it("counts score sheets in place of listing them, and still finds a member in them", () => {
  const items = { properties: { expert: { title: "评审人员" } } };
  const marked = {
    form: { sheets: [{ expert: "岑评" }, { expert: "卞评" }] },
    schema: { properties: { sheets: { title: "评分表", type: "array", items } } },
    ui: { widgets: { sheets: "marks" } },
  } as unknown as Filing;
  const sheets = { field: "sheets", step: "评审报告", title: "评分表", allowed: true };
  expect(groupChoices([sheets], [], marked, marked.form, "卞评", String)[0]?.choices[0]?.text).toBe("2 张");
});

/** A vote with a field that only a count of owners has. */
function voteOf(stored: Filing["form"]) {
  const properties = { counting: {}, parking: { default: true } };
  const ui = { when: { parking: { counting: "owner" } } };
  return {
    vote: { form: stored, schema: { properties }, ui } as unknown as Filing,
    before: { parking: true, ...stored },
    all: Object.keys(properties).map((field) => ({ field, title: field, step: "申请", allowed: true })),
  };
}

it("gives a vote that is corrected to a count by owners what a new one would have", () => {
  const { vote, before, all } = voteOf({ counting: "household" });
  expect(changedValues(all, vote, before, { counting: "owner" })).toEqual({ counting: "owner", parking: true });
});

it("empties a setting of owners when a vote is corrected to a count by households", () => {
  const { vote, before, all } = voteOf({ counting: "owner", parking: true });
  expect(changedValues(all, vote, before, { counting: "household" })).toEqual({ counting: "household", parking: null });
});
