import { expect, it } from "vitest";
import type { Filing } from "../api/types";
import { isCorrected } from "./versions";

const filed = { form: { legal: "无", contact: "孙一" } };
const answered = { form: { legal: "9 号文", contact: "孙一" } };
const corrected = { form: { legal: "9 号文", contact: "孙二" }, correction: true };
const filing = (...versions: object[]) => ({ versions }) as Filing;

it("marks only the fields that a correction has changed", () => {
  const all = filing(filed, answered, corrected);
  expect([isCorrected(all, "contact"), isCorrected(all, "legal")]).toEqual([true, false]);
});
