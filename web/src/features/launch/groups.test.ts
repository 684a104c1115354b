import { expect, it } from "vitest";
import { grouped, recent } from "./groups";

const cards = [
  { kind: "recall", name: "罢免", summary: "居民联名提出" },
  { kind: "departure", name: "辞职", summary: "成员离任" },
  { kind: "consent", name: "表决", summary: "业主共同决定" },
  { kind: "lh-report", name: "我要报事", summary: "居民反映问题" },
];
const names = (search: string) =>
  grouped(cards, search).map((g) => `${g.title}：${g.cards.map((c) => c.name).join(" ")}`);

it("puts daily work first and a recall last", () => {
  expect(names("")).toEqual(["日常事务：我要报事", "居民表决：表决", "换届和任免：辞职 罢免"]);
});

it("searches every word in group, name and summary", () => {
  expect(names("居民　问题 ")).toEqual(["日常事务：我要报事"]);
  expect(names("换届")).toEqual(["换届和任免：辞职 罢免"]);
  expect(names("采购")).toEqual([]);
});

it("lists recent procedures once, and only those on offer", () => {
  const kinds = ["consent", "purchase", "recall", "consent"].map((kind) => ({ kind }));
  expect(recent(cards, kinds).map((c) => c.kind)).toEqual(["consent", "recall"]);
});
