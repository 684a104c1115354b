import { expect, test } from "vitest";
import { namedPeriods, namedWeeks } from "./periods";

test.each([
  ["2028-03-31", "上月", "2028-02-01", "2028-02-29"],
  ["2027-01-09", "上月", "2026-12-01", "2026-12-31"],
  ["2027-01-09", "上季度", "2026-10-01", "2026-12-31"],
  ["2026-09-30", "本季度", "2026-07-01", "2026-09-30"],
  ["2026-09-30", "本年", "2026-01-01", "2026-12-31"],
  ["2026-09-20", "本周", "2026-09-14", "2026-09-20"],
  ["2026-09-21", "下周", "2026-09-28", "2026-10-04"],
])("on %s, %s is from %s to %s", (today, label, from, to) => {
  expect([...namedPeriods(today), ...namedWeeks(today)]).toContainEqual({ label, from, to });
});
