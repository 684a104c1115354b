import { expect, test } from "vitest";
import { formatPayments, onlyPostpones, withDemands } from "./labels";

test("a milestone says what the advance has covered, and what cannot be paid", () => {
  const stage = { accepted: 300000, paid: 0, items: [{ worth: 300000 }] };
  expect(formatPayments(stage, false)).toBe("已付 0.00 元，待付 3,000.00 元");
  expect(formatPayments({ ...stage, accepted: 0 }, false)).toBe("预付款抵扣 3,000.00 元");
  expect(formatPayments({ ...stage, accepted: 100000 }, false)).toBe("预付款抵扣 2,000.00 元，待付 1,000.00 元");
  expect(formatPayments({ ...stage, accepted: 0, advance: true }, false)).toBe("已付 0.00 元");
  expect(formatPayments({ ...stage, accepted: 0 }, true)).toBe("已付 0.00 元");
  expect(formatPayments({ ...stage, refused: true }, false)).toBe("已付 0.00 元，3,000.00 元复核未通过，不得支付");
});

test("an early acceptance holds up its payment, also if it postpones the day of that payment", () => {
  expect(onlyPostpones({ postpones: "付款期限推后。" })).toBe(true);
  expect(onlyPostpones({ postpones: "付款期限推后。", demands: "早于合同进度 40 日。" })).toBe(false);
  expect(onlyPostpones({})).toBe(false);
});

test("a typed reason ends before the ground of the review begins", () => {
  expect(withDemands({ text: "冲销：登记有误", demands: "请核实。" })).toBe("冲销：登记有误。请核实。");
  expect(withDemands({ text: "已支付。" })).toBe("已支付。");
});
