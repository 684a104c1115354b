import { expect, it } from "vitest";
import type { Finding } from "../../api/types";
import { findingsOfBlank } from "./blankForm";

const missing: Finding = { level: "block", code: "form.missing", field: "title", message: "" };
const general: Finding = { level: "warn", code: "general", message: "" };
const funds: Finding = { level: "warn", code: "funds", field: "fen", message: "" };

it("does not warn of an empty field before anything is typed", () => {
  expect(findingsOfBlank([missing, general, funds], {})).toEqual([missing, general]);
});

it("warns of a field that has a value, and in a form that can be sent", () => {
  expect(findingsOfBlank([missing, funds], { fen: 100 })).toEqual([missing, funds]);
  expect(findingsOfBlank([funds], {})).toEqual([funds]);
});
