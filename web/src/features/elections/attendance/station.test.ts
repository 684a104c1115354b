import { expect, test } from "vitest";
import { isVisitorAt, tableAt } from "./station";

const open = (station: string) => ({ station, agreed: false });

test("a table whose poll is suspended does not move to the station that is left", () => {
  const stations = [{ ...open("一站"), no_handouts: "一站的投票已经中止" }, open("二站")];
  expect(tableAt(stations, "一站")).toMatchObject({ station: "一站", closed: "一站的投票已经中止" });
  expect(tableAt(stations, "二站")).toEqual({ choices: ["一站", "二站"], station: "二站" });
  expect(tableAt(stations, null).station).toBeUndefined();
});

test("a table closes with its count sheet", () => {
  expect(tableAt([{ station: "一站", agreed: true }, open("二站")], "一站").closed).toContain("领票登记已结束");
});

test("the only station needs no choice", () => {
  expect(tableAt([open("一站")], null)).toEqual({ choices: ["一站"], station: "一站" });
});

test("a voter is a visitor only at a station that the server does not list for him", () => {
  const voter = { served: ["二站", "增设站"] };
  expect(["一站", "二站", "增设站"].map((station) => isVisitorAt(station, voter))).toEqual([true, false, false]);
  expect(isVisitorAt("一站", {})).toBe(false);
});
