import { expect, it } from "vitest";
import { withFollowingDays } from "./dateRange";

const oneDay = { first: "2026-09-08", last: "2026-09-08" };
const threeDays = { first: "2026-09-08", last: "2026-09-10" };

it.each([
  ["fills an empty last day", {}, { first: "2026-09-08" }, "2026-09-08"],
  ["keeps one day one day", oneDay, { first: "2026-09-07" }, "2026-09-07"],
  ["keeps a chosen last day", threeDays, { first: "2026-09-09" }, "2026-09-10"],
  ["moves a last day that no longer fits", threeDays, { first: "2026-09-11" }, "2026-09-11"],
  ["lets the user clear the last day", oneDay, { last: undefined }, undefined],
  ["ignores text that is no day", oneDay, { first: "下周" }, "2026-09-08"],
])("%s", (_, before, change, want) => {
  expect(withFollowingDays(before, { ...before, ...change }, { follows: { last: "first" } }).last).toBe(want);
});
