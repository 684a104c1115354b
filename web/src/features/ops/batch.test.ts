import { expect, it } from "vitest";
import { casesOf, formatCounts, narrowToStage, progress } from "./batch";

const counts = { total: 0, planned: 0, sent: 0, done: 0, skipped: 0, failed: 0 };

it("reckons progress from what has its result", () => {
  expect(progress(counts)).toBe(0);
  expect(progress({ ...counts, total: 3, planned: 2, skipped: 1 })).toBe(33);
  expect(progress({ ...counts, total: 300, sent: 1, done: 299 })).toBe(99);
  expect(progress({ ...counts, total: 3, done: 2, failed: 1 })).toBe(100);
});

it("says the numbers and leaves out what there is none of", () => {
  expect(formatCounts({ ...counts, total: 4, done: 3, skipped: 1 })).toBe("共 4 项，已办 3 项，跳过 1 项");
});

it("selects what a list shows, and never more", () => {
  expect(casesOf({ kind: "admission", open: "true", sort: "due", mine: false })).toEqual({ kind: "admission" });
  for (const narrower of [{ mine: true }, { focus: "late" }, { state: "completed" }, { open: "false" }]) {
    expect(casesOf({ kind: "admission", ...narrower })).toBeUndefined();
  }
});

it("narrows a selection to the chosen stage, and keeps its other filters", () => {
  const source = { cases: { kind: "admission", unit: "XW-01" } };
  expect(narrowToStage(source, "decision")).toEqual({ cases: { kind: "admission", unit: "XW-01", stage: "decision" } });
  expect(narrowToStage(source, undefined)).toStrictEqual({ cases: { kind: "admission", unit: "XW-01" } });
});
