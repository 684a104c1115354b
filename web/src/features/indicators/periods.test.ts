import { expect, it } from "vitest";
import { periods } from "./periods";

it("offers whole years, quarters and months, over the turn of the year", () => {
  expect(periods("2027-01-10").map((group) => group.options[1])).toEqual([
    { value: "2026-01/2026-12", label: "2026 年" },
    { value: "2026-10/2026-12", label: "2026 年第四季度" },
    { value: "2026-12/2026-12", label: "2026 年 12 月" },
  ]);
});
