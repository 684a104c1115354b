import { expect, it } from "vitest";
import { formatDecimal, parseDecimal, parseDecimalWithin } from "./decimal";

it.each([
  ["86.5", 8650],
  ["８６。５", 8650],
  [" 86.50 平方米", 8650],
  ["86.5㎡", 8650],
  ["86.5000", 8650],
  ["1,200.", 120000],
  [".5", 50],
  ["0", 0],
])("reads %s", (text, value) => {
  expect(parseDecimal(text, 2, "平方米")).toEqual({ ok: true, value });
});

it.each([
  ["86.555", "最多 2 位小数"],
  ["86,5", "小数点用"],
  ["86 5", "仅填写数字"],
  ["3 亩", "单位为平方米"],
  ["1e3", "仅填写数字"],
  [".", "仅填写数字"],
  ["-1", "负数"],
  ["9".repeat(20), "过大"],
])("refuses %s with the cause", (text, cause) => {
  expect(parseDecimal(text, 2, "平方米")).toEqual({ ok: false, message: expect.stringContaining(cause) });
});

it("reads what it writes", () => {
  for (let places = 0; places <= 4; places++) {
    for (const value of [0, 1, 29, 100, 10_001, 1e13]) {
      expect(parseDecimal(formatDecimal(value, places), places)).toEqual({ ok: true, value });
    }
  }
});

it.each([
  ["1.5", { ok: false, message: "请填写整数" }],
  ["0", { ok: false, message: "不能小于 1" }],
  ["61", { ok: false, message: "不能大于 60" }],
  ["1.0", { ok: true, value: 1 }],
  ["６０", { ok: true, value: 60 }],
])("neither rounds %s nor moves it to a bound", (text, parsed) => {
  expect(parseDecimalWithin(text, { places: 0, min: 1, max: 60 })).toEqual(parsed);
});
