import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import type { Voter } from "../../api/types";
import { searchTextOf, VoterChoice } from "./VoterSearch";

const zhao = { no: "0012", address: "1号楼2单元602室", names: ["赵德明", "周玉梅"], units: ["1-2-602"] } as Voter;
const qian = { no: "0036", address: "2号楼2单元602室", names: ["钱二"], units: ["2-2-602"] } as Voter;

const render = (...voters: Voter[]) =>
  renderToStaticMarkup(<VoterChoice voters={voters}>{(voter) => `补发给 ${voter.no}`}</VoterChoice>);

test("the only voter who matches is named before the action", () => {
  expect(render(zhao)).toMatch(/0012 号：1号楼2单元602室 赵德明、周玉梅.*补发给 0012/);
});

test("of several voters none is chosen for the user", () => {
  const page = render(zhao, qian);
  expect(page).toContain("选择 0012 号");
  expect(page).toContain("选择 0036 号");
  expect(page).not.toContain("补发给");
});

test("a search without a match says so", () => {
  expect(render()).toContain("清册中未找到");
});

test("a scanned ballot gives its number, and a building's # stays", () => {
  expect(searchTextOf("CS-1", "CS-1#0012")).toBe("0012");
  expect(searchTextOf("CS-1", " 2#2-602 ")).toBe("2#2-602");
});
