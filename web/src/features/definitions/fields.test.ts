import { expect, it } from "vitest";
import { isAsked, totalsOf, valueText } from "../../lib/form";
import { addLine, newField } from "./create";
import { putPlaces } from "./decimals";
import { layoutOf } from "./layout";
import { withReaders } from "./privacy";
import { sample } from "./sample";
import type { Definition, Field } from "./types";

const having = (...fields: Field[]): Definition => ({ ...sample, form: [...sample.form, ...fields] });

it("makes an identity number private, for new stages too until that is narrowed", () => {
  const d = withReaders(sample, having(newField(sample, "id")));
  expect(d.form[3]?.only).toEqual(["handle", "callback", "left", "ruling"]);
  const [longer, name] = addLine(d, { index: 1 }, "handle");
  expect(withReaders(d, longer).form.map((f) => Boolean(f.only?.includes(name)))).toEqual([false, false, false, true]);
  const narrow = having({ ...newField(sample, "id"), only: ["handle"] });
  expect(withReaders(narrow, addLine(narrow, { index: 1 }, "handle")[0]).form[3]?.only).toEqual(["handle"]);
});

it("makes a resident's telephone private", () => {
  const d = having(newField(sample, "phone"));
  expect(withReaders(sample, { ...d, public: true }).form[3]?.only).toEqual(["handle", "callback", "left", "ruling"]);
  expect(withReaders(sample, { ...d, public: false }).form[3]?.only).toBeUndefined();
});

it("makes a new paper private, until somebody opens it", () => {
  const paper = newField(sample, "file");
  const d = withReaders(sample, having(paper));
  expect(d.form[3]?.only).toEqual(["handle", "callback", "left", "ruling"]);
  expect(withReaders(d, having(paper)).form[3]?.only).toBeUndefined();
});

it("puts a change after all other lines, and lets it go back", () => {
  const [d, name] = addLine(sample, { index: 1 }, "change");
  expect(d.order.slice(sample.order.length)).toMatchObject([{ name, ask: { anytime: true } }, { go: "back" }]);
});

it("lets a stage that fills in the form read the private fields", () => {
  const d = withReaders(sample, having({ name: "note", title: "说明", type: "text", at: "handle" }));
  expect(d.form[2]?.only).toEqual(["callback", "handle"]);
});

it("keeps what figures say when the places change, and never rounds", () => {
  const area: Field = { name: "area", title: "面积", type: "number", places: 1, most: 900 };
  const d = { ...having(area), urgent: [{ of: "area", more_than: 865 }] };
  const figures = (places: number) => [
    putPlaces(d, area, places).form[3]?.most,
    putPlaces(d, area, places).urgent?.[0]?.more_than,
  ];
  expect([figures(2), figures(0)]).toEqual([
    [9000, 8650],
    [90, undefined],
  ]);
});

it("shows rows with their totals, and asks for a field if one of several choices is made", () => {
  const columns: Field[] = [
    { name: "area", title: "面积", type: "number", places: 2, unit: "平方米" },
    { name: "sum", title: "分摊", type: "money" },
  ];
  const { schema, ui } = layoutOf(
    having(
      { name: "homes", title: "住户", type: "rows", columns },
      { name: "needs", title: "困难", type: "choices", choices: [{ title: "重病" }, { title: "失业" }] },
      { name: "illness", title: "病种", type: "text", when: [{ of: "needs", is: ["重病"] }] },
    ),
  );
  const [homes, rows] = [schema.properties?.homes ?? {}, [{ area: 8650, sum: 150 }, { sum: 50 }]];
  expect(valueText(homes, rows, "homes", ui.widgets ?? {}, String)).toBe(
    "1. 面积：86.50 平方米；分摊：1.50 元\n2. 分摊：0.50 元",
  );
  expect(totalsOf(homes, rows, "homes", ui.widgets ?? {})).toEqual({ sum: 200 });
  expect([["失业", "重病"], ["失业"]].map((needs) => isAsked("illness", { needs }, ui))).toEqual([true, false]);
});
