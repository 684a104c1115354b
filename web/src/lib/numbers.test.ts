import { expect, it } from "vitest";
import { numberText } from "./numbers";

it("reads full-width digits, and leaves an empty field empty", () => {
  expect(["１０", "１，２００人", "1。5", "12", ""].map(numberText)).toEqual(["10", "1200", "1.5", "12", ""]);
});
