import { describe, expect, it } from "vitest";
import type { Member } from "./api";
import {
  blockOf,
  problemAt,
  rowsOf,
  rowsOfSheets,
  sheetsOf,
  withCorrectedMarks,
  withMarks,
  withObjectiveMarks,
} from "./sheets";

const criteria = [
  { name: "方案", most: 50 },
  { name: "业绩", most: 30, objective: true },
];
const own = { expert: "丙评", bidder: "甲", marks: "40 29", total: "69", online: true };
const members: Member[] = [{ name: "丙评", expert: true, link: "used", sheets: [own], history: [] }];
const blank = rowsOf(["甲评", "乙评", "丙评"], ["甲", "乙"], criteria, [], members);

describe("the grid of marks", () => {
  it("takes a pasted block, copies objective marks and leaves a member's own alone", () => {
    const rows = withMarks(blank, criteria, 0, 0, blockOf("４６.２\t30\t76.2\r\n0.1\t0.2\r\n45\t\r\n\t\r\n1\t1\r\n"));
    expect(sheetsOf(rows, []).map((s) => `${s.expert}${s.bidder} ${s.marks} = ${s.total}`)).toEqual([
      "甲评甲 46.2 30 = 76.2",
      "甲评乙 0.1 0.2 = 0.3",
      "乙评甲 45 30 = 75",
      "乙评乙 _ 0.2 = 0",
      "丙评乙 _ 0.2 = 0",
    ]);
    expect(rows[4]?.marks).toEqual(["40", "29"]);
  });

  it("keeps the blank cells at both ends of a pasted column", () => {
    expect(blockOf("\r\n45\r\n\r\n")).toEqual([[""], ["45"], [""]]);
  });

  it("lets no pasted line overwrite the objective marks of other members", () => {
    const entered = withMarks(blank, criteria, 0, 1, [["18"]]);
    const pasted = withMarks(entered, criteria, 2, 0, blockOf("46\t12"));

    expect([pasted[0]?.marks[1], pasted[2]?.marks[1]]).toEqual(["18", "12"]);
    expect(pasted.slice(0, 1).map((row) => problemAt(pasted, criteria, row, 1))).toEqual(["客观分不一致"]);
  });

  it("gives a member who is added later the objective marks", () => {
    const rows = rowsOf(
      ["甲评", "丁评"],
      ["甲"],
      criteria,
      [{ expert: "甲评", bidder: "甲", marks: "46 30", total: "76" }],
      [],
    );
    expect(withObjectiveMarks(rows, criteria)[1]?.marks).toEqual(["", "30"]);
  });

  it("says what is wrong with a cell", () => {
    const rows = withMarks(blank, criteria, 0, 0, [["50.01", "30"], ["4o", "30"], ["50"]]);
    expect(rows.slice(0, 3).map((r) => [0, 1].map((c) => problemAt(rows, criteria, r, c)))).toEqual([
      ["最多 50 分", "客观分不一致"],
      ["请填写数字，最多两位小数", ""],
      ["", "客观分不一致"],
    ]);
  });
});

it("corrects one mark with its total, and leaves the other sheets as they were written", () => {
  const sheets = [
    own,
    { expert: "甲评", bidder: "甲", marks: "4，29", total: "33" },
    { expert: "乙评", bidder: "甲", marks: "41，29", total: "70" },
  ];
  const rows = withMarks(rowsOfSheets(sheets, criteria), criteria, 1, 0, [["40"]]);
  expect(rows.map((r) => r.online)).toEqual([true, false, false]);
  expect(withCorrectedMarks(sheets, criteria, rows)).toEqual([
    own,
    { ...sheets[1], marks: "40 29", total: "69" },
    sheets[2],
  ]);
});
