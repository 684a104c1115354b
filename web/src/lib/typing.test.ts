import { expect, it } from "vitest";
import {
  afterCheck,
  afterEdit,
  type Blank,
  draftOfFiling,
  shownForm,
  type Typing,
  typingOf,
  typingOfFiling,
  typingOfMixedDraft,
  withOutdated,
} from "./typing";

const edit = (typing: Typing, values: object, blank: Blank = {}) =>
  afterEdit(typing, blank, { ...shownForm(typing, blank), ...values });

it("shows a proposal and does not take it as typed, also when another field is edited", () => {
  const blank = { given: { title: "助餐" } };
  const looked = afterCheck(typingOf({}), { signed_on: "2026-09-20", parts: [{ day: "2027-09-19", price: 5 }] });
  expect(looked.typed).toEqual({});

  const typing = edit(looked, { note: "已盖章", parts: [{ price: 5, day: "2027-09-19" }] }, blank);
  expect(typing.typed).toStrictEqual({ note: "已盖章" });
  expect(shownForm(typing, blank)).toMatchObject({ title: "助餐", signed_on: "2026-09-20", note: "已盖章" });
});

it("shows a proposed list although the form library has filled in an empty one", () => {
  const opened = edit(typingOf({}), { criteria: [] });
  const criteria = [{ name: "需求", most: 100 }];
  expect(shownForm(afterCheck(opened, { criteria }), {})).toEqual({ criteria });
});

it("follows a new proposal, and keeps one that the check no longer repeats", () => {
  const first = afterCheck(typingOf({}), { reason: "off_list", demanded: "2026-09-20" });
  expect(shownForm(afterCheck(first, { reason: "negative" }), {})).toEqual({
    reason: "negative",
    demanded: "2026-09-20",
  });
  expect(afterCheck(first, { reason: "off_list" })).toBe(first);
});

it("leaves what a person has chosen or emptied, and what the case says", () => {
  const typing = edit(afterCheck(typingOf({}), { reason: "off_list", words: ["下载"] }), {
    reason: "unfunded",
    words: [],
  });
  const checked = afterCheck(typing, { reason: "negative", words: ["下载率"], title: "别的" });
  expect(shownForm(checked, { given: { title: "助餐" } })).toEqual({ reason: "unfunded", words: [], title: "助餐" });
});

it("takes a day as typed that was changed and then set to the proposed one", () => {
  const proposals = { day: "2026-09-20" };
  const changed = afterCheck(edit(afterCheck(typingOf({}), proposals), { day: "2026-09-19" }), proposals);
  expect(edit(changed, proposals).typed).toEqual(proposals);
});

it("takes a 0 in a proposed row as typed", () => {
  const typing = edit(afterCheck(typingOf({}), { votes: [{ name: "甲" }] }), { votes: [{ name: "甲", for: 0 }] });
  expect(typing.typed).toEqual({ votes: [{ name: "甲", for: 0 }] });
});

it("replaces a default, but not the same value once it is chosen", () => {
  const blank = { defaults: { counting: "owner" } };
  const proposed = afterCheck(typingOf({}), { counting: "household" });
  expect(shownForm(proposed, blank)).toEqual({ counting: "household" });

  const chosen = afterCheck(edit(proposed, { counting: "owner" }, blank), { counting: "household" });
  expect(shownForm(chosen, blank)).toEqual({ counting: "owner" });
});

it("keeps a proposal within a row apart from what is typed there, and brings no removed row back", () => {
  const proposals = { "changes.0.keywords": ["下载率"] };
  const proposed = afterCheck(typingOf({ changes: [{ title: "下载率" }] }), proposals);
  const typing = edit(proposed, { changes: [{ title: "下载率指标", keywords: ["下载率"] }] });
  expect(typing.typed).toEqual({ changes: [{ title: "下载率指标" }] });
  expect(shownForm(typing, {})).toEqual({ changes: [{ title: "下载率指标", keywords: ["下载率"] }] });
  expect(shownForm(afterCheck(edit(typing, { changes: [] }), proposals), {})).toEqual({ changes: [] });
});

it("takes from an earlier release's draft its text, and only those days that are not proposed", () => {
  const blank = { given: { from: "2026-10-01" } };
  const draft = { note: "已盖章", signed_on: "2026-09-20", checked: "2026-09-18", from: "2026-10-08" };
  const opened = typingOfMixedDraft(draft, blank.given);
  expect(shownForm(opened, blank)).toEqual({ note: "已盖章", from: "2026-10-08" });

  const checked = afterCheck(opened, { signed_on: "2026-11-01", from: "2026-11-01" });
  expect(shownForm(checked, blank)).toEqual({ ...draft, signed_on: "2026-11-01" });
  expect(checked.typed).not.toHaveProperty("signed_on");
});

it("replaces or empties the given values that are outdated, but none that was typed", () => {
  const given = { start: "2026-09-01", hours: "8:00 至 15:00", qualifications: "有登记证书" };
  const proposals = { start: "2026-11-02", qualifications: "无" };
  const shown = (typed: Typing["typed"]) =>
    shownForm(afterCheck(withOutdated(typingOf(typed), ["start", "hours"]), proposals), { given });

  expect(shown({})).toEqual({ start: "2026-11-02", qualifications: "有登记证书" });
  const typed = { start: "2026-10-30", hours: "9:00 至 12:00" };
  expect(shown(typed)).toEqual({ ...given, ...typed });
});

it("leaves a proposal away that was emptied, at once or key by key", () => {
  const proposals = { number: "CG-1" };
  const proposed = afterCheck(typingOf({}), proposals);
  const emptied = edit(proposed, { number: undefined });
  expect(shownForm(afterCheck(emptied, proposals), {})).toEqual({});

  const backspaced = edit(edit(proposed, { number: "C" }), { number: undefined });
  expect(shownForm(afterCheck(backspaced, proposals), {})).toEqual({});
});

it("proposes again for a new row in the place of one whose proposal was emptied", () => {
  const proposals = { "rows.0.word": "下载率" };
  const emptied = edit(afterCheck(typingOf({ rows: [{}] }), proposals), { rows: [{}] });
  expect(shownForm(afterCheck(emptied, proposals), {})).toEqual({ rows: [{}] });

  const added = edit(edit(emptied, { rows: [] }), { rows: [{}] });
  expect(shownForm(afterCheck(added, proposals), {})).toEqual({ rows: [{ word: "下载率" }] });
});

it("keeps an emptied proposal empty in a filing that is reopened from the server's draft", () => {
  const proposals = { day: "2026-11-10", words: ["下载"], "parts.0.day": "2026-12-01", reason: "off_list" };
  const begun = afterCheck(typingOf({ parts: [{ price: 5 }] }), proposals);
  const typing = edit(begun, { day: undefined, words: [], parts: [{ price: 5 }] });

  const saved = JSON.parse(JSON.stringify(draftOfFiling(typing, { parts: [] })));
  const reopened = afterCheck(typingOfFiling(saved), proposals);
  expect(shownForm(reopened, {})).toEqual({ parts: [{ price: 5 }], reason: "off_list" });
  expect(draftOfFiling(reopened, { parts: [] })).toEqual(saved);
});

it("saves a changed proposal as it was typed, and no field that the form does not send", () => {
  const typing = edit(afterCheck(typingOf({}), { day: "2026-11-10" }), { day: "2026-11-12", hidden: "旧的" });
  expect(draftOfFiling(typing, { day: "2026-11-12" })).toEqual({ day: "2026-11-12" });
});
