import { expect, it } from "vitest";
import type { ElectionBallot } from "../../api/types";
import { type Move, moved, pasted } from "./grid";
import { type Draft, draftOf, faultIn, inputOf, linesOf, readCount, sumsOf } from "./sheet";

const chair = { office: "chair", label: "主任", seats: 1, candidates: ["甲", "乙"] };
const contests = [chair, { office: "member", label: "委员", seats: 2, candidates: ["丙", "丁"] }];
const ballot = { n: 1, contests } as unknown as ElectionBallot;
const empty = draftOf(ballot, undefined);

function paste(block: string, key = "issued", d: Draft = empty) {
  const { cells, unplaced } = pasted(linesOf(contests, d), contests, key, block);
  return { draft: { ...d, cells: { ...d.cells, ...cells } }, unplaced };
}

const whole = paste("１００\t９９\r\n60\t3\t0\r\n30\t0\t0\r\n4\t2\r\n80\t0\t0\r\n70\t0\t0\r\n1\t0\r\n").draft;
const fault = (d: Draft) => faultIn(contests, d)?.message;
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
  expect(fault(changed({ "member/void": "1.5" }))).toContain("委员的无效票写的是“1.5”");
  expect(fault({ ...changed({ "chair/other/0/for": "3" }), others: { chair: [false] } })).toContain("姓名");
});

it("takes void and blank ballots as none if the votes account for every ballot", () => {
  const left = { "chair/void": "", "chair/blank": "" };
  expect(fault(changed(left))).toContain("主任的无效票");
  expect(fault(changed({ ...left, "chair/vote/乙/for": "39" }))).toBeUndefined();
});

it("moves in the order of the paper", () => {
  const to = (key: string, move: Move) => moved(linesOf(contests, empty), key, move);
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

it("sums up what is typed", () => {
  expect(sumsOf(chair, whole)).toEqual({ votes: 90, marked: 93, unexplained: 0, excess: 0 });
  expect(sumsOf(chair, changed({ "chair/vote/甲/for": "6" })).unexplained).toBe(54);
  expect(sumsOf(chair, changed({ "chair/vote/甲/for": "66" })).excess).toBe(3);
});

it("opens what was entered as it was, others included", () => {
  const typed = { ...whole, others: { chair: [true, false] }, explanation: "已核对" };
  const sent = inputOf("第一投票站", contests, paste(" 戊 \t2", "chair/other/0/name", typed).draft);
  expect(sent.women).toEqual(["戊"]);
  expect(sent.count.offices[0]?.votes).toHaveLength(3);
  expect(inputOf("第一投票站", contests, draftOf(ballot, sent))).toEqual(sent);
});
