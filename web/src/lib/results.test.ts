import { expect, it } from "vitest";
import { notedResult } from "./results";

it("puts the correction before a result that quotes a wrong value", () => {
  const c = { result: "已支付 4,080 元。", result_note: "应为 4,580 元。" };
  expect(notedResult(c)).toBe("已支付 4,080 元。 应为 4,580 元。");
  expect(notedResult({ ...c, result_is_wrong: true })).toBe("应为 4,580 元。 更正前的记录：已支付 4,080 元。");
});
