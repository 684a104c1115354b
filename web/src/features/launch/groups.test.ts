import { expect, it } from "vitest";
import { grouped, phraseOf } from "./groups";

const cards = [
  { kind: "recall", name: "罢免", summary: "居民联名提出" },
  { kind: "departure", name: "辞职", summary: "成员离任" },
  { kind: "consent", name: "表决", summary: "业主共同决定" },
  { kind: "purchase-challenge", name: "质疑", summary: "" },
  { kind: "lh-report", name: "我要报事", summary: "居民反映问题" },
];
const names = (search: string) =>
  grouped(cards, search).map((g) => `${g.title}：${g.cards.map((c) => c.name).join(" ")}`);

it("puts the main procedures first", () => {
  expect(names("")).toEqual(["主要事项：表决", "日常事务：我要报事", "换届和任免：罢免 辞职"]);
});

it("searches every word in group, name and summary", () => {
  expect(names("居民　问题 ")).toEqual(["日常事务：我要报事"]);
  expect(names("换届")).toEqual(["换届和任免：罢免 辞职"]);
  expect(names("采购")).toEqual([]);
});

it("finds by a search what starts from another case", () => {
  expect(names("质疑")).toEqual(["在相关办件中发起：质疑"]);
});

it("has a short phrase for a template, and for a district's own procedure", () => {
  expect(phraseOf({ kind: "lh-report", name: "", summary: "" })).toBe("登记居民反映的问题");
  expect(phraseOf({ kind: "lh-own", name: "", summary: "申请用车：科室审批，办公室派车。" })).toBe("申请用车");
});
