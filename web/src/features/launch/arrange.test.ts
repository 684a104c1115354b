import { expect, it } from "vitest";
import type { Finding } from "../../api/types";
import { arrangeSections, isFilledIn } from "./arrange";

const fields = ["title", "item", "need", "qualifications", "budget", "channel", "survey"];
const schema = { properties: Object.fromEntries(fields.map((f) => [f, {}])) };
const sections = [
  { title: "买什么", fields: fields.slice(0, 4) },
  { title: "预算", fields: ["budget", "channel"] },
  { title: "调查", fields: ["survey"] },
];

function arranged(ui: object) {
  const { main, earlier } = arrangeSections(schema, { sections, ...ui }, {});
  return [main, earlier].map((part) => part.flatMap((s) => s.fields).join(" "));
}

it("puts the new fields of a step first, and folds the earlier ones if they are many", () => {
  expect(arranged({ fresh: ["survey", "qualifications"] })).toEqual([
    "qualifications survey",
    "title item need budget channel",
  ]);
  expect(arranged({ fresh: ["survey"], settled: fields.slice(0, 4) })).toEqual(["survey budget channel", ""]);
  expect(arranged({})).toEqual([fields.join(" "), ""]);
});

it("draws a field that answers a finding only after that finding, or if it is filled in", () => {
  const hit: Finding = { level: "block", code: "hit", message: "" };
  const isDrawn = (form: Record<string, unknown>, ...findings: Finding[]) =>
    arrangeSections(schema, { after_finding: { need: ["hit"] } }, form, findings).main[0]?.fields.includes("need");
  expect(isDrawn({}, { ...hit, code: "other" })).toBe(false);
  expect(isDrawn({}, { ...hit, stops: true })).toBe(false);
  expect(isDrawn({}, hit)).toBe(true);
  expect(isDrawn({ need: "只是提到" })).toBe(true);
});

it("counts a section as filled in only if it has a value", () => {
  const withDefault = { properties: { secret: { default: true } } };
  const isFilled = (form: Record<string, unknown>) => isFilledIn(["agency", "lots", "secret"], withDefault, form);
  expect(isFilled({ agency: { name: "" }, lots: [], secret: true })).toBe(false);
  expect(isFilled({ agency: { name: "示例-代理" } })).toBe(true);
  expect(isFilled({ secret: false })).toBe(true);
});
