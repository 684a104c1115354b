import { expect, it } from "vitest";
import { asInForm, dayOfAnswer, earlierDayToSend, missingInDay, needsConfirmation } from "./happened";

const today = "2026-11-18";
const may = { earliest_day: "2026-11-16" };
const must = { ...may, earlier_only: true };
const pays = { ...may, day_field: "paid_on" };
const on = (day: string, reason = "经办人外出") => ({ day, reason });

it.each([
  ["a folded control", may, undefined, false, ""],
  ["an empty day", may, on(""), false, ""],
  ["today", may, on(today, ""), false, ""],
  ["the earliest day", may, on("2026-11-16"), true, ""],
  ["an earlier day without a reason", may, on("2026-11-17", " "), true, "happened-reason"],
  ["a day before the step was reached", may, on("2026-11-15"), false, "happened-day"],
  ["tomorrow", may, on("2026-11-19"), false, "happened-day"],
  ["no day where the last day has passed", must, undefined, false, "happened-day"],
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
])("knows whether the superior confirms the day with %s", (_, task, isNeeded) => {
  expect(needsConfirmation(may, task, "2026-11-17", today)).toBe(isNeeded);
});

it("asks for a reason only if the superior confirms the form's day", () => {
  const form = { paid_on: "2026-11-17" };
  const overdue = { day: "2026-11-17" };
  expect(dayOfAnswer(pays, { day: today }, form, undefined, today)).toEqual(on("2026-11-17", asInForm));
  expect(dayOfAnswer(pays, overdue, form, undefined, today)).toEqual(on("2026-11-17", ""));
  expect(dayOfAnswer(pays, overdue, form, on(""), today)).toEqual(on("2026-11-17"));
});
