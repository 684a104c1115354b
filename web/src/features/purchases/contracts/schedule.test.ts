import { expect, it } from "vitest";
import type { Contract } from "../../../api/types";
import { entryOf, type Values } from "./EntryForm";
import { emptyLine, linesOf, milestonesOf, sumOf } from "./schedule";
import { initialTerms, termsOf } from "./terms";

const milestones = [
  { name: "签约", due: "2026-12-10", advance: true, items: [{ name: "预付款", fen: 100 }] },
  {
    name: "上半年",
    due: "2027-05-31",
    items: [
      { name: "照护", standard: "每月 400 人次", fen: 200 },
      { name: "助浴", fen: 50 },
    ],
  },
];

it("makes milestones of lines and lines of milestones", () => {
  const lines = linesOf(milestones);
  expect(lines).toHaveLength(3);
  expect(sumOf([...lines, emptyLine])).toBe(350);
  expect(milestonesOf(lines)).toEqual(milestones);
});

it("judges only the items that are open, by their places", () => {
  const item = { name: "照护", fen: 200, taken: 0 };
  const c = {
    stages: [{ items: [{ ...item, verdict: "passed" }, item, { ...item, verdict: "rework" }] }],
  } as unknown as Contract;
  const values = {
    day: "2027-06-01",
    asked: 3,
    satisfied: 2,
    text: "好",
    items: [
      { verdict: "passed", why: "x" },
      { verdict: "reduced", fen: 5, why: "少做" },
    ],
  };
  const { acceptance } = entryOf({ kind: "acceptance", place: 1 }, c, values as Values);
  expect(acceptance?.items).toEqual([
    { item: 2, verdict: "passed" },
    { item: 3, verdict: "reduced", fen: 5, why: "少做" },
  ]);
});

it("takes over what the purchase knows", () => {
  const known = {
    title: "助餐",
    item: "助餐服务",
    provider: { name: "春晖", code: "" },
    case: "XW-CG-2026-001",
    signed: "2026-09-01",
    milestones,
    funds: [],
  };
  const sent = termsOf({ ...initialTerms("2026-09-07", known as never), code: " ５２５１ 0100mj0000018w " }, "talks");
  expect(sent).toMatchObject({
    case: "XW-CG-2026-001",
    signed: "2026-09-01",
    price: 350,
    provider: { name: "春晖", code: "52510100MJ0000018W" },
    milestones,
    bonds: [],
  });
  expect(initialTerms("2026-12-14", { ...known, funds: [{ year: 2027 }] } as never).year).toBe(2027);
  expect(termsOf(initialTerms("2026-09-07"), "talks").case).toBeUndefined();
});
