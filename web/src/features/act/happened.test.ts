import { expect, it } from "vitest";
import { earlierDayToSend, missingInDay } from "./happened";

const today = "2026-11-18";
const may = { earliest_day: "2026-11-16" };
const must = { ...may, earlier_only: true };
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
