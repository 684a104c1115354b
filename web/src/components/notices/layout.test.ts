import { expect, test } from "vitest";
import { columnsOf, signPlace } from "./layout";

test("names stand in columns, and the date below whoever signs", () => {
  expect(columnsOf(["甲", "乙", "丙", "丁", "戊"])).toBe(4);
  expect(columnsOf(["一个很长很长很长的单位名称"])).toBe(1);
  expect(signPlace("潮声社区居民选举委员会", "2026年11月22日")).toBe(2);
});
