import { expect, it } from "vitest";
import { caseLinkOf } from "./caseLink";

it("leads to the reader's own task, and otherwise to the case", () => {
  expect(caseLinkOf({ kind: "opened", case: "N", task: "N.4" })).toBe("/cases/N?act=N.4");
  expect(caseLinkOf({ kind: "escalated", case: "N", task: "N.4" })).toBe("/cases/N");
  expect(caseLinkOf({ kind: "closed", case: "N" })).toBe("/cases/N");
});
