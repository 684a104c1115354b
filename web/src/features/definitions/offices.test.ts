import { expect, it } from "vitest";
import { listClerks, officeOf, officeOptions, replaceClerk } from "./offices";
import { sample } from "./sample";
import type { Definition, Who } from "./types";

const clerk = { role: "street.office", at: "streets" };
const civil = "office.street.民政科";

it("gives all steps of the clerk to an office, and back", () => {
  const before = { ...sample, above: clerk };
  const steps = listClerks(before)[0]?.steps;
  expect(steps).toBeGreaterThan(1);
  const after = replaceClerk(before, clerk, civil);
  expect(listClerks(after)).toEqual([{ who: { ...clerk, role: civil }, steps }]);
  expect(after.above).toEqual(clerk);
  expect(replaceClerk(after, { ...clerk, role: civil }, clerk.role)).toEqual(before);
});

it("offers the offices of the units that can be asked, and keeps the chosen one", () => {
  const unit = (code: string, ...roles: string[]) => ({ code, offices: roles.flatMap((r) => officeOf(r) ?? []) });
  const units = [unit("A", civil), unit("B", civil, "office.street.党政办"), unit("M", "office.department.救助科")];
  const names = (d: Definition, who: Who, level?: string) =>
    officeOptions(d, units, who, level).map((o) => officeOf(o.value)?.name);
  expect(names(sample, clerk, "street")).toEqual(["民政科", "党政办"]);
  expect(names({ ...sample, street: { code: "A", name: "" } }, clerk, "street")).toEqual(["民政科"]);
  expect(names(sample, { at: "district", units: [{ code: "M", name: "" }] })).toEqual(["救助科"]);
  expect(names(sample, { at: "district", role: "office.street.老龄办" })).toEqual(["老龄办"]);
});
