import { expect, it } from "vitest";
import { arrangeSections } from "../launch/arrange";
import { completeForm, layoutOfDecision } from "./useEditedForm";

const filed = { title: "普查", amount: 9600 };

it("lays a kept form that lacks a needed field over the case's form", () => {
  expect(completeForm({ legal: "条例" }, filed, ["title"])).toEqual({ ...filed, legal: "条例" });
});

it("leaves a field empty that was emptied in a whole form", () => {
  expect(completeForm({ title: "普查" }, filed, ["title"])).toEqual({ title: "普查" });
});

it("asks a plain consent for the reports alone, and folds nothing for one that sets terms", () => {
  const fields = ["content", "start", "end", "person_days", "fen", "reports"];
  const schema = { properties: Object.fromEntries(fields.map((field) => [field, {}])) };
  const shown = (answer: string) =>
    arrangeSections(schema, layoutOfDecision({ fresh: ["reports"] }, fields, answer), {}).main.flatMap((s) => s.fields);
  expect(shown("agree")).toEqual(["reports"]);
  expect(shown("agree_if")).toEqual(fields);
});
