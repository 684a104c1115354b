import { expect, it } from "vitest";
import { completeForm } from "./useEditedForm";

const filed = { title: "普查", amount: 9600 };

it("lays a kept form that lacks a needed field over the case's form", () => {
  expect(completeForm({ legal: "条例" }, filed, ["title"])).toEqual({ ...filed, legal: "条例" });
});

it("leaves a field empty that was emptied in a whole form", () => {
  expect(completeForm({ title: "普查" }, filed, ["title"])).toEqual({ title: "普查" });
});
