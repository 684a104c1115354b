import { describe, expect, it } from "vitest";
import type { Entry, Item } from "./api";
import { findShortLead, listOpinionLines, listWarnings, reservedFirst } from "./application";
import {
  afterSending,
  type Draft,
  emptyDraft,
  findGap,
  inputOf,
  isUnsent,
  lacksMinutes,
  type Typed,
  withAnswer,
} from "./draft";

const form = { term: "temporary", start: "2026-11-16", end: "2026-12-20", fen: 500, person_days: 3, communities: [] };
const item = { number: "1", form, reports: "final", enters: true } as Item;
const entered = (state: Entry["state"]): Item => ({
  ...item,
  entry: { id: "p", fingerprint: "f", by_name: "", state, day: "2026-09-10", answer: "agree", minutes: [] },
});
const typing = (typed: Partial<Typed>): Draft => ({
  ...emptyDraft,
  day: "2026-09-17",
  rows: { 1: { opinion: "", set: {}, ...typed } },
});

describe("the results of a meeting", () => {
  it("keeps conditions from becoming the reason of a rejection", () => {
    const rejected = withAnswer({ answer: "agree_if", opinion: "不得入户", set: {} }, "object");
    expect(findGap(item, rejected)).toBe("请填写不予准入的理由");
    expect(withAnswer(rejected, "agree_if").opinion).toBe("不得入户");
  });

  it("sends only the values that differ, and only those that the chosen answer shows", () => {
    const typed = { opinion: "减半", set: { fen: 0, person_days: 3 } };
    const sent = (answer: NonNullable<Typed["answer"]>) => inputOf(item, answer, typing({ ...typed, answer }));

    expect(sent("agree_if").form).toEqual({ fen: 0, reports: "final" });
    expect(sent("agree")).toMatchObject({ opinion: undefined, form: { reports: "final" } });
    expect(sent("agree").form).not.toHaveProperty("fen");
    expect(sent("object")).toMatchObject({ opinion: "减半", form: undefined });
  });

  it("asks for no final report of work that has become long-term", () => {
    const draft = typing({ answer: "agree_if", set: { term: "long_term", end: null } });
    expect(inputOf(item, "agree_if", draft).form).toEqual({ term: "long_term", end: null, reports: "none" });
  });

  it("takes an empty amount for no zero", () => {
    expect(findGap(item, { answer: "agree_if", opinion: "减半", set: { fen: null } })).toContain("经费");
    expect(findGap(item, { answer: "agree_if", opinion: "减半", set: { fen: 0 } })).toBe("");
  });

  it("gives a waiting result another day only if the user says so", () => {
    const next = { ...emptyDraft, day: "2026-09-17" };
    expect(isUnsent(entered("waiting"), next)).toBe(false);
    expect(isUnsent(entered("waiting"), { ...next, redates: true })).toBe(true);

    expect(inputOf(entered("waiting"), "agree", typing({ answer: "agree" })).day).toBe("2026-09-10");
    expect(inputOf(entered("returned"), "agree", typing({ answer: "agree" })).day).toBe("2026-09-17");
  });

  it("sends nothing for an application that has no result or is left out, unless it has an entry", () => {
    expect(isUnsent(item, typing({}))).toBe(false);
    expect(isUnsent(item, { ...typing({ answer: "agree" }), leftOut: ["1"] })).toBe(false);
    expect(isUnsent(entered("waiting"), typing({}))).toBe(true);
  });

  it("sends a deferral with its reason, and no form", () => {
    expect(findGap(item, { answer: "deferred", opinion: " ", set: {} })).toBe("请填写暂缓的理由");
    const sent = inputOf(item, "deferred", typing({ answer: "deferred", opinion: "待核" }));
    expect(sent).toMatchObject({ day: "2026-09-17", opinion: "待核", form: undefined });
  });

  it("neither asks for the minutes of a deferral nor sends them", () => {
    expect(lacksMinutes(item, typing({ answer: "object" }))).toBe(true);
    expect(lacksMinutes(item, typing({ answer: "deferred" }))).toBe(false);

    const draft = { ...typing({}), minutes: [{ id: "m" }] as Draft["minutes"] };
    expect(inputOf(item, "object", draft).files).toEqual(["m"]);
    expect(inputOf(item, "deferred", draft).files).toBeUndefined();
  });

  it("forgets the day of a meeting whose results have all been sent", () => {
    const draft = typing({ answer: "agree" });
    expect(afterSending(draft, ["1"])).toEqual(draft);
    expect(afterSending(draft, ["2"])).toEqual(emptyDraft);
  });

  it("lists applications with a condition first, and a late filing apart until there is a result", () => {
    const brief = { findings: [{ level: "warn", code: "admission.short_lead", message: "晚" }] } as Item["brief"];
    const late = { ...item, brief, opinions: [] };
    const disputed: Item = { ...late, opinions: [{ who: "甲", answer: "agree_if", label: "附条件同意" }] };

    expect(reservedFirst([late, disputed])).toEqual([disputed, late]);
    expect(listWarnings(late)).toEqual([]);
    expect(findShortLead(late)).toBe("晚");
    expect(findShortLead({ ...entered("waiting"), brief })).toBeUndefined();
  });

  it("prints each opinion with a text alone, and the silent together", () => {
    expect(
      listOpinionLines([
        { who: "甲", answer: "object", label: "不同意", opinion: "人手不足" },
        { who: "乙", answer: "silent", label: "未反馈" },
        { who: "丙", answer: "silent", label: "未反馈" },
      ]),
    ).toEqual(["不同意：甲。人手不足", "未反馈：乙、丙"]);
  });
});
