import { expect, it } from "vitest";
import type { MonitorRow, Remedy } from "../../api/types";
import { columns, countCases, keyOf, remediesFor, rowsOfTab, sortRows, tabOf } from "./rows";

const row = (more: Partial<MonitorRow>): MonitorRow => ({
  kind: "overdue",
  reason: "unread",
  reason_title: "未读",
  title: "",
  late: true,
  late_days: 0,
  remedies: ["urge", "reassign"],
  ...more,
});
const urged = row({ case: "1", task: "1.2", late_days: 2, last: { label: "催办", at: "2026-09-17T01:00:00Z" } });
const second = row({ case: "1", task: "1.3", late_days: 10, assignee: "bai" });
const vacant = row({ case: "2", task: "2.1", kind: "unmanned", late: false, remedies: ["reassign"] });
const rows = [urged, vacant, second];

it("counts a case once, and one that is only blocked not as late", () => {
  expect(countCases(rows)).toBe(2);
  expect(countCases(rowsOfTab(rows, "late", "bai"))).toBe(1);
});

it.each([
  ["", rows],
  ["state=open", [vacant, second]],
  ["assignee=me", [second]],
])("lists for the address ?%s its rows", (query, listed) => {
  expect(rowsOfTab(rows, tabOf(new URLSearchParams(query)), "bai")).toEqual(listed);
});

it("sorts the latest first, and what is not late last", () => {
  expect(sortRows(rows, columns.days, false)).toEqual([second, urged, vacant]);
  expect(sortRows(rows, columns.days, true)).toEqual([vacant, urged, second]);
});

it("keeps a tick when a late task gets its incident", () => {
  expect(keyOf({ ...urged, incident: "i1" })).toBe(keyOf(urged));
  expect(keyOf(second)).not.toBe(keyOf(urged));
});

it("offers each remedy for the rows that have it", () => {
  const offers = ["urge", "reassign", "retry"].map((remedy) => ({ remedy }) as Remedy);
  expect(remediesFor(rows, offers).map((c) => [c.offer.remedy, c.rows.length])).toEqual([
    ["reassign", 3],
    ["urge", 2],
  ]);
});
