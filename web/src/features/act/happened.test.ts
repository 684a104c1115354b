import { expect, it } from "vitest";
import {
  dayOfAnswer,
  dayToSend,
  earlierDayToSend,
  isBackfill,
  isNearLimit,
  missingInDay,
  notesOnDay,
} from "./happened";

const today = "2026-11-18";
const may = { earliest_day: "2026-11-16" };
const must = { ...may, earlier_only: true };
const pays = { ...may, day_field: "paid_on" };
const early = { before_task: { earliest_day: "2026-11-12", reached_day: today } };
const on = (day: string, reason = "经办人外出") => ({ day, reason });

it.each([
  ["a folded control", may, undefined, false, ""],
  ["an empty day", may, on(""), false, ""],
  ["today", may, on(today, ""), false, ""],
  ["the earliest day", may, on("2026-11-16"), true, ""],
  ["an earlier day without a deadline or a reason", may, on("2026-11-17", " "), true, ""],
  ["a day that lifts a refusal without a reason", must, on("2026-11-17", " "), true, "happened-reason"],
  ["a day before the step was reached", may, on("2026-11-15"), false, "happened-day"],
  ["a day before the task", early, on("2026-11-12"), true, ""],
  ["a day before the decision", early, on("2026-11-11"), false, "happened-day"],
  ["a day in the form without a reason", pays, on("2026-11-17", ""), true, ""],
  ["tomorrow", may, on("2026-11-19"), false, "happened-day"],
  ["no day where the last day has passed", must, undefined, false, "happened-day"],
  ["no day where it is asked for", { ...may, asks_day: true }, undefined, false, "happened-day"],
  ["today where the day is asked for", { ...may, asks_day: true }, on(today), false, ""],
  ["a day left from another answer", {}, on("2026-11-17", ""), false, ""],
])("takes %s", (_, needs, typed, isSent, missing) => {
  expect(earlierDayToSend(needs, typed, today)).toBe(isSent ? typed : undefined);
  expect(missingInDay(needs, typed, today)[0]?.field ?? "").toBe(missing);
});

it.each([
  ["2026-11-17", "2026-11-17"],
  [today, undefined],
  ["2026-11-15", undefined],
  ["2026-11-17日", undefined],
  [undefined, undefined],
])("takes the form's day %s as %s", (paidOn, day) => {
  const typed = on("2026-11-16");
  expect(dayOfAnswer(pays, undefined, { paid_on: paidOn }, typed, today)?.day).toBe(day);
  expect(dayOfAnswer(may, undefined, { paid_on: paidOn }, typed, today)).toBe(typed);
});

it.each([
  ["a deadline that has not passed", { day: today }, false],
  ["a passed deadline that the day meets", { day: "2026-11-17" }, true],
  ["a passed deadline that the day misses", { day: "2026-11-16" }, false],
  ["a deadline that passed before the task", { overdue: { due: "", day: "2026-11-17", counts: true } }, true],
  ["such a deadline that does not count", { overdue: { due: "", day: "2026-11-17" } }, false],
])("knows whether the answer is backfilled with %s", (_, task, isNeeded) => {
  expect(isBackfill(task, "2026-11-17", today)).toBe(isNeeded);
});

it("proposes the day that the case knows, until another is typed", () => {
  const known = { ...may, asks_day: true, known_day: "2026-11-17" };
  expect(dayOfAnswer(known, undefined, {}, undefined, today)?.day).toBe("2026-11-17");
  expect(dayOfAnswer(known, undefined, {}, on("2026-11-16"), today)?.day).toBe("2026-11-16");
});

it("keeps a reason if the form's day meets a deadline that has passed", () => {
  const form = { paid_on: "2026-11-17" };
  const overdue = { day: "2026-11-17" };
  expect(dayOfAnswer(pays, { day: today }, form, undefined, today)).toEqual(on("2026-11-17", ""));
  expect(dayOfAnswer(pays, overdue, form, undefined, today)).toEqual(on("2026-11-17", ""));
  expect(dayOfAnswer(pays, overdue, form, on(""), today)).toEqual(on("2026-11-17"));
});

it("states the first day only if it is near", () => {
  expect(isNearLimit("2026-10-01", today)).toBe(true);
  expect(isNearLimit("2025-11-18", today)).toBe(false);
});

it("proposes the case's earlier reason until the user changes it", () => {
  const again = { ...pays, late_reason: "代理机构迟交材料" };
  const reasonWith = (typed?: ReturnType<typeof on>) =>
    dayOfAnswer(again, { day: "2026-11-17" }, { paid_on: "2026-11-17" }, typed, today)?.reason;
  expect(reasonWith()).toBe("代理机构迟交材料");
  expect(reasonWith(on("", ""))).toBe("");
});

it.each([
  ["nothing of an ordinary day", may, undefined, /^$/],
  ["that a day lies before the task", early, undefined, /早于办件到达/],
  ["that a timely day counts apart", may, { day: "2026-11-17" }, /^[^确认]*事后补录[^确认]*$/],
  ["that a day which lifts a refusal waits", must, { day: "2026-11-17" }, /上级确认/],
])("says %s", (_, needs, task, words) => {
  expect(notesOnDay(needs, task, "2026-11-17", today).join("")).toMatch(words);
});

it("sends today only where the server asks for the day", () => {
  expect(dayToSend({ ...may, asks_day: true }, on(today), today)?.day).toBe(today);
  expect(dayToSend(may, on(today), today)).toBeUndefined();
});
