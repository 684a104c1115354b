import { expect, it } from "vitest";
import { changesOf, type FieldSchema, totalsOf } from "./form";

const table: FieldSchema = {
  type: "array",
  title: "各单位填写的内容",
  items: { properties: { unit: { type: "string", title: "填报单位" }, homes: { type: "integer", title: "户数" } } },
};
const widgets = { "Sets_report.unit": "unit:community" };
const row = (unit: string, homes: number) => ({ unit, homes });
const changes = (before: unknown[], after: unknown[]) =>
  changesOf(
    { properties: { Sets_report: table } },
    { widgets },
    { Sets_report: before },
    { Sets_report: after },
    (code) => `${code}社区`,
  );

it("adds up the numbers of units, and not those of an ordinary table", () => {
  const rows = [row("甲", 3), row("乙", 4)];
  expect(totalsOf(table, rows, "Sets_report", widgets)).toEqual({ homes: 7 });
  expect(totalsOf(table, rows, "members", widgets)).toEqual({});
});

it("takes only a row that was replaced for a change", () => {
  expect(changes([row("乙", 4)], [row("甲", 3), row("乙", 4)])).toEqual([]);
  expect(changes([row("甲", 3), row("乙", 4)], [row("甲", 3), row("乙", 5)])).toMatchObject([
    { before: "1. 填报单位：乙社区；户数：4", after: "1. 填报单位：乙社区；户数：5" },
  ]);
});

it("takes a set in another order for no change, and another list for one", () => {
  const list = { type: "array", items: { type: "string" } };
  const schema = { properties: { places: { ...list, uniqueItems: true }, members: list } };
  const before = { places: ["甲", "乙"], members: ["甲", "乙"] };
  const after = { places: ["乙", "甲"], members: ["乙", "甲"] };
  expect(changesOf(schema, {}, before, after, String).map((c) => c.field)).toEqual(["members"]);
});
