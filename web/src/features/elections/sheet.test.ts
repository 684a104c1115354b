import { expect, it, vi } from "vitest";
import type { ElectionBallot } from "../../api/types";
import { type Move, moved, pasted } from "./grid";
import { type Draft, draftOf, faultIn, inputOf, linesOf, readCount, sumsOf } from "./sheet";
import { sheetDraft } from "./sheetDraft";

const chair = { office: "chair", label: "主任", seats: 1, candidates: ["甲", "乙"] };
const contests = [chair, { office: "member", label: "委员", seats: 2, candidates: ["丙", "丁"] }];
const optional = [
  { kind: "signed_in" },
  ...contests.flatMap(({ office, candidates }) => [
    ...["void", "blank"].map((kind) => ({ kind, office })),
    ...candidates.flatMap((name) => ["against", "abstain"].map((kind) => ({ kind, office, name }))),
  ]),
];
const ballot = { n: 1, contests, optional } as unknown as ElectionBallot;
const empty = draftOf(ballot, undefined);

function paste(block: string, key = "issued", d: Draft = empty) {
  const { cells, unplaced } = pasted(linesOf(ballot, d), contests, key, block);
  return { draft: { ...d, cells: { ...d.cells, ...cells } }, unplaced };
}

const whole = paste("１００\t９９\r\n60\t3\t0\r\n30\t0\t0\r\n4\t2\r\n80\t0\t0\r\n70\t0\t0\r\n1\t0\r\n").draft;
const fault = (d: Draft) => faultIn(ballot, d)?.message;
const changed = (cells: Draft["cells"]) => ({ ...whole, cells: { ...whole.cells, ...cells } });

it("reads whole numbers only", () => {
  expect(["１２０", " 7 ", "1,510", "0"].map((t) => readCount(t))).toEqual([120, 7, 1510, 0]);
  expect(["", "1.5", "-1", "1,5", "12票"].map((t) => readCount(t))).toEqual(Array(5).fill(undefined));
});

it("asks for every number that decides: an empty cell is no zero", () => {
  expect(fault(empty)).toContain("发出和收回");
  expect(fault(whole)).toBeUndefined();
  expect(fault(changed({ "chair/vote/乙/for": "" }))).toContain("主任 乙 赞成");
  expect(fault(changed({ "chair/vote/乙/against": "", "chair/vote/乙/abstain": "" }))).toBeUndefined();
  expect(fault({ ...empty, cells: { issued: "0", returned: "0" } })).toBeUndefined();
  expect(fault(changed({ "member/void": "1.5" }))).toContain("委员的无效票当前为“1.5”");
  expect(fault({ ...changed({ "chair/other/0/for": "3" }), others: { chair: [false] } })).toContain("姓名");
});

it("marks and lets stay empty exactly the cells that the server names", () => {
  const cells = linesOf(ballot, empty).flatMap((line) => line.cells);
  expect(cells.filter((c) => c.kind === "optional")).toHaveLength(optional.length);

  const filled = changed({ signed_in: "100" });
  for (const layout of [ballot, { contests, optional: [] }]) {
    for (const cell of linesOf(layout, empty).flatMap((line) => line.cells)) {
      const draft = { ...filled, cells: { ...filled.cells, [cell.key]: "" } };
      expect(faultIn(layout, draft) === undefined, cell.key).toBe(cell.kind === "optional");
    }
  }
});

it("tells the server a blank from a zero, and opens it blank again", () => {
  const sent = inputOf(
    "第一投票站",
    ballot,
    changed({ signed_in: "100", "chair/void": "", "member/vote/丙/against": " " }),
  );
  expect(sent.left_blank).toEqual([
    { kind: "void", office: "chair" },
    { kind: "against", office: "member", name: "丙" },
  ]);
  expect(draftOf(ballot, sent).cells).toMatchObject({ "chair/void": "", "member/blank": "0" });
});

it("keeps a draft for one user, station and count", () => {
  const stored = new Map<string, string>();
  vi.stubGlobal("sessionStorage", { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  sheetDraft("li", "XJ-1", ballot, "一站").keep(whole);

  expect(sheetDraft("li", "XJ-1", ballot, "一站").read()).toEqual(whole);
  expect(sheetDraft("wang", "XJ-1", ballot, "一站").read()).toBeNull();
  expect(sheetDraft("li", "XJ-1", ballot, "二站").read()).toBeNull();
  expect(sheetDraft("li", "XJ-1", { ...ballot, round: 1 }, "一站").read()).toBeNull();
  vi.unstubAllGlobals();
});

it("moves in the order of the paper", () => {
  const to = (key: string, move: Move) => moved(linesOf(ballot, empty), key, move);
  expect(to("returned", "next")).toBe("chair/vote/甲/for");
  expect(to("chair/vote/甲/for", "next")).toBe("chair/vote/乙/for");
  expect(to("returned", "right")).toBe("signed_in");
  expect(to("chair/vote/甲/abstain", "down")).toBe("chair/vote/乙/abstain");
  expect(to("chair/vote/乙/abstain", "down")).toBe("chair/blank");
  expect(to("member/vote/丙/for", "previous")).toBe("chair/blank");
  expect(to("member/blank", "next")).toBeUndefined();
});

it("places pasted rows by their names and labels, and reports the rest", () => {
  const { draft, unplaced } = paste(
    [
      "发出选票\t100\t收回选票\t99",
      "主任（应选 1 名）\t画正字\t赞成\t反对\t弃权",
      "乙\t\t30\t0\t0",
      "甲\t正正\t60\t3\t0",
      "无效票\t4\t\t弃权票\t2",
      "丁\t70\t0\t0",
      "丙\t80\t0\t0",
      "戊\t5",
      "无效票\t1\t弃权票\t0",
    ].join("\n"),
  );
  expect(draft).toEqual(whole);
  expect(unplaced).toEqual(["戊 5"]);
  expect(paste("1\t2\t3", "member/void").unplaced).toEqual(["1 2 3"]);
});

it.each([
  ["80\r\n\r\n7\r\n", ["80", "", "7"]],
  ["\n70\n", ["", "70", "4"]],
  ["80\n\n", ["80", "", "4"]],
  ["80\t1\n\t\n7\t2\n", ["80", "", "7"]],
  ["80\n无\n7\n", ["80", "无", "7"]],
  ["80\t-\n70\t1\n", ["80", "70", "4"]],
  ["-\n70\n", ["-", "70", "4"]],
  ["赞成\n80\n70\n", ["80", "70", "4"]],
  ["\n乙\t70\n\n甲\t80\n\n\n无效票\t7\n", ["80", "70", "7"]],
])("keeps each cell of the pasted column %j at its place", (block, column) => {
  const { cells } = paste(block, "chair/vote/甲/for", whole).draft;
  expect([cells["chair/vote/甲/for"], cells["chair/vote/乙/for"], cells["chair/void"]]).toEqual(column);
});

/** Pastes a block at the first of three candidates, and returns their votes in favour. */
function votesAfter(block: string) {
  const three = { ...ballot, contests: [{ ...chair, candidates: ["甲", "乙", "丙"] }] } as ElectionBallot;
  const { cells, unplaced } = pasted(linesOf(three, empty), three.contests, "chair/vote/甲/for", block);
  return { votes: ["甲", "乙", "丙"].map((name) => cells[`chair/vote/${name}/for`]), unplaced };
}

it.each([
  ["10\t1\n无\t无\n30\t3", ["10", "无", "30"]],
  ["无\n20\n30", ["无", "20", "30"]],
  ["10票\n20\n30", ["10票", "20", "30"]],
  ["1O\n20\n30", ["1O", "20", "30"]],
  ["10\t1\n2O\t2\n30\t3", ["10", "2O", "30"]],
  ["10\n弃权\n30", ["10", "弃权", "30"]],
  ["赞成\t反对\n无\t1\n20\t2\n30\t3", ["无", "20", "30"]],
  ["甲\t1O\t1\n乙\t无\n丙\t正正\t10", ["1O", "无", "10"]],
])("gives no candidate another's figures from the unreadable block %j", (block, votes) => {
  expect(votesAfter(block)).toEqual({ votes, unplaced: [] });
});

it("reports figures without a name in a block with names", () => {
  expect(votesAfter("甲\t10\n无\t无\n30\t3")).toEqual({ votes: ["10", undefined, undefined], unplaced: ["30 3"] });
});

it("gives an unknown name the empty line of a write-in, and shows an unreadable figure beside a label", () => {
  const withOther = { ...empty, others: { chair: [false] } };
  const { draft, unplaced } = paste("乙\t30\n戊\t5\n己\t1\n无效票\t2O\t弃权票", "chair/vote/甲/for", withOther);
  expect(draft.cells).toEqual({
    "chair/vote/乙/for": "30",
    "chair/other/0/name": "戊",
    "chair/other/0/for": "5",
    "chair/void": "2O",
  });
  expect(unplaced).toEqual(["己 1"]);
});

it("goes on at the first candidate of the office that a pasted heading names", () => {
  const { cells } = paste("60\n30\n4\n\n委员\n80\n70\n", "chair/vote/甲/for").draft;
  expect([cells["member/vote/丙/for"], cells["member/vote/丁/for"]]).toEqual(["80", "70"]);
});

it("reports a pasted figure that meets the name of a write-in, and keeps the place of the next", () => {
  const withOther = { ...changed({ "chair/other/0/name": "戊" }), others: { chair: [false] } };
  const { draft, unplaced } = paste("70\n5\n9\n", "chair/vote/乙/for", withOther);
  expect([draft.cells["chair/other/0/name"], draft.cells["chair/void"], unplaced]).toEqual(["戊", "9", ["5"]]);
});

it("sums up what is typed", () => {
  expect(sumsOf(chair, whole)).toEqual({ votes: 90, marked: 93, unexplained: 0, excess: 0 });
  expect(sumsOf(chair, changed({ "chair/vote/甲/for": "6" })).unexplained).toBe(54);
  expect(sumsOf(chair, changed({ "chair/vote/甲/for": "66" })).excess).toBe(3);
});

it("opens what was entered as it was, others included", () => {
  const typed = { ...whole, others: { chair: [true, false] }, explanation: "已核对" };
  const sent = inputOf("第一投票站", ballot, paste(" 戊 \t2", "chair/other/0/name", typed).draft);
  expect(sent.women).toEqual(["戊"]);
  expect(sent.count.offices[0]?.votes).toHaveLength(3);
  expect(inputOf("第一投票站", ballot, draftOf(ballot, sent))).toEqual(sent);
});
