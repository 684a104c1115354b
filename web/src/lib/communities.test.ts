import { expect, it } from "vitest";
import type { Unit } from "../api/types";
import { byStreet } from "./communities";

it("writes many communities by street, and names those of a street that is not complete", () => {
  const street = (parent: string, n: number) =>
    Array.from({ length: n }, (_, i) => ({ code: `${parent}${i}`, parent, level: "community" }) as Unit);
  const units = [...street("东", 12), ...street("西", 3)];
  const codes = units.map((u) => u.code);
  expect(byStreet(codes.slice(0, 14), units, String)).toBe("共 14 个社区\n东：全部 12 个社区\n西：西0、西1");
  expect(byStreet(codes.slice(0, 12), units, String)).toBeUndefined();
});

it("writes few communities by street if one of them carries the name of its street", () => {
  const units = [
    { code: "a", parent: "东", level: "community", name: "东槐荫", own_name: "槐荫" },
    { code: "b", parent: "西", level: "community", name: "b", own_name: "b" },
  ] as Unit[];
  expect(byStreet(["a", "b"], units, String)).toBe("共 2 个社区\n东：槐荫\n西：b");
});
