import { expect, it } from "vitest";
import type { CaseDetail, Procedure } from "../../api/types";
import { canStartAgain, formToStartAgain } from "./again";

const ended = { closed_at: "2027-01-04T10:00:00+08:00" } as CaseDetail["case"];

it("starts a vote again that has ended without passing", () => {
  expect(canStartAgain(ended, "invalid")).toBe(true);
  expect(canStartAgain(ended, "rejected")).toBe(true);
  expect(canStartAgain(ended, "void")).toBe(true);
});

it("does not start a vote again that has passed, still runs or belongs to another case", () => {
  expect(canStartAgain(ended, "passed")).toBe(false);
  expect(canStartAgain({ ...ended, closed_at: undefined }, "provisional")).toBe(false);
  expect(canStartAgain({ ...ended, parent: "XW-1" }, "invalid")).toBe(false);
});

it("copies the form without its version and without the settings that were left off", () => {
  const properties = { version: {}, title: {}, hidden: {}, proxy: {}, extension: {} };
  const procedure = { schema: { properties }, fixed: ["version"] } as unknown as Procedure;
  const form = { version: 2, title: "外墙改造", hidden: false, proxy: false, extension: 0 };
  expect(formToStartAgain(procedure, form)).toEqual({ title: "外墙改造", hidden: false });
  expect(formToStartAgain(procedure, { proxy: true, extension: 10 })).toEqual({ proxy: true, extension: 10 });
});

it("keeps the choice of no extension that was made against the preset", () => {
  const procedure = {
    schema: { properties: { version: {}, extension: {} } },
    fixed: ["version"],
  } as unknown as Procedure;
  expect(formToStartAgain(procedure, { version: 3, extension: 0 })).toEqual({ extension: 0 });
  expect(formToStartAgain(procedure, { version: 3 })).toEqual({ extension: 0 });
  expect(formToStartAgain(procedure, { version: 3, extension: 10 })).toEqual({ extension: 10 });
  expect(formToStartAgain(procedure, { extension: 0 })).toEqual({});
});
