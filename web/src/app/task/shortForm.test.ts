import { expect, it } from "vitest";
import type { FieldSchema, FormHints } from "../../lib/form";
import { shortFieldsOf } from "./shortForm";

const schema: FieldSchema = {
  properties: {
    title: { type: "string" },
    day: { type: "string", format: "date" },
    fen: { type: "integer" },
    result: { type: "string", oneOf: [{ const: "moved" }, { const: "done" }] },
    community: { type: "string" },
  },
};
const hints: FormHints = {
  widgets: { fen: "money", community: "unit:community" },
  when: { community: { result: "moved" } },
  settled: ["title"],
};

it("draws the fields that are asked for, and not those that are settled", () => {
  const fields = shortFieldsOf(schema, hints, { result: "done" });
  expect(fields?.map((f) => `${f.name} ${f.kind}`)).toEqual(["day date", "fen money", "result one"]);
});

it("leaves a form to the console once it asks for a field that needs the console's controls", () => {
  expect(shortFieldsOf(schema, hints, { result: "moved" })).toBeUndefined();
});

it("leaves a long form to the console", () => {
  const ofLength = (n: number) => ({
    properties: Object.fromEntries(Array.from({ length: n }, (_, i) => [`field${i}`, { type: "string" }])),
  });
  expect(shortFieldsOf(ofLength(8), {}, {})).toHaveLength(8);
  expect(shortFieldsOf(ofLength(9), {}, {})).toBeUndefined();
});
