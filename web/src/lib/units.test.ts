import { expect, it } from "vitest";
import type { Unit } from "../api/types";
import { districtUnits, labelled, nameAt, ownUnits, unitGroups } from "./units";

function unit(path: string, level: string, name: string, more: Partial<Unit> = {}): Unit {
  const codes = path.split("/");
  return {
    code: codes.at(-1) ?? "",
    parent: codes.at(-2),
    district: codes[1],
    path: `/${path}/`,
    level,
    name,
    disabled: false,
    ...more,
  };
}

const units = labelled([
  unit("YT", "city", "云汀市"),
  unit("YT/HC", "district", "海潮区"),
  unit("YT/LH", "district", "临河区"),
  unit("YT/LH/CZ", "department", "区财政局"),
  unit("YT/LH/DG", "street", "东关街道"),
  unit("YT/LH/DG/01", "community", "新华社区", { label: "东关街道新华社区" }),
  unit("YT/LH/DG/02", "community", "和平社区"),
  unit("YT/LH/XG", "street", "西关街道"),
  unit("YT/LH/XG/03", "community", "新华社区", { label: "西关街道新华社区" }),
]);
const posts = (...codes: string[]) => codes.map((code) => ({ unit: code }));
const codes = (list: Unit[]) => list.map((u) => u.code).join(" ");

it("offers the units of all of a person's posts, and no others", () => {
  expect(codes(ownUnits(units, posts("DG")))).toBe("DG 01 02");
  expect(codes(ownUnits(units, posts("DG", "03")))).toBe("DG 01 02 03");
  expect(codes(ownUnits(units, posts("CZ")))).toBe("LH CZ DG 01 02 XG 03");
  expect(codes(districtUnits(units, posts("01")))).toBe("LH CZ DG 01 02 XG 03");
  expect(ownUnits(units, posts("YT"))).toEqual(units);
});

it("groups communities by street, with namesakes told apart", () => {
  const groups = unitGroups(
    units.filter((u) => u.level === "community"),
    units,
  );
  expect(groups.map((g) => [g.label, ...g.options.map((o) => o.label)])).toEqual([
    ["东关街道", "东关街道新华社区", "和平社区"],
    ["西关街道", "西关街道新华社区"],
  ]);
});

it("names a unit as it was called at the time", () => {
  const renamed = unit("YT/LH", "district", "临河区", {
    former: [{ name: "临河县", path: "", until: "2026-10-01T09:00:00+08:00" }],
  });
  expect(nameAt(renamed, "2026-10-01T00:59:00Z")).toBe("临河县");
  expect(nameAt(renamed, "2026-10-01T01:01:00Z")).toBe("临河区");
  expect(nameAt(renamed)).toBe("临河区");
});
