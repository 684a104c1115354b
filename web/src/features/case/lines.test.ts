import { expect, it } from "vitest";
import type { EventView } from "../../api/types";
import { findReplaced, isMain, linesOf, shortTextOf, stagesOf, textOf } from "./lines";

const clock = { user: "", name: "系统·超时" };
const actor = { user: "li", name: "李四" };
const event = (seq: number, type: string, part: object = {}) =>
  ({ seq, type, text: `${type}。`, at: "2026-12-17T01:00:05Z", actor: clock, data: {}, ...part }) as EventView;
const answer = (seq: number, data: object) => event(seq, "task.answered", { actor, data });

it("keeps reminders and system records out of the main lines", () => {
  const events = [
    event(1, "stage.entered"),
    event(2, "task.opened"),
    event(3, "task.opened", { data: { recused: {} } }),
    event(4, "task.reminded"),
    event(5, "task.urged", { actor }),
    event(6, "task.read", { actor }),
    answer(7, {}),
    event(8, "case.closed"),
  ];
  expect(events.filter(isMain).map((e) => e.seq)).toEqual([3, 5, 7, 8]);
});

it("gives one line to an act and the notices that it publishes", () => {
  const later = { at: "2026-12-18T01:00:05Z" };
  const lines = linesOf([answer(1, {}), event(2, "notice.posted"), event(3, "notice.posted", later)]);
  expect(lines.map((l) => [l.event.seq, l.notices.map((n) => n.seq)])).toEqual([
    [1, [2]],
    [3, []],
  ]);
});

it("folds what the clock says of several people at one moment, and nothing that differs", () => {
  const reminded = (seq: number, part: object = {}) => event(seq, "task.reminded", { about: `社区 ${seq}`, ...part });
  expect(linesOf([reminded(1), reminded(2)])).toMatchObject([{ count: 2, about: ["社区 1", "社区 2"] }]);
  for (const other of [{ text: "亮红牌。" }, { at: "2026-12-17T01:02:05Z" }, { actor }, { note: "意见" }]) {
    expect(linesOf([reminded(1), reminded(2, other)])).toHaveLength(2);
  }
});

it("gives one line to a reminder for many, and to the start of many child cases", () => {
  const urged = (seq: number, command: string) => event(seq, "task.urged", { text: `催办 ${seq}`, actor, command });
  const opened = (seq: number) => event(seq, "child.opened", { actor });
  expect(linesOf([opened(1), opened(2), urged(3, "a"), urged(4, "a"), urged(5, "b")]).map(textOf)).toEqual([
    "李四 已发起 2 件子办件。",
    "李四 已催办 2 家。",
    "催办 5",
  ]);
});

it("marks a count that a recount or a correction has replaced, and no other ballot", () => {
  const counted = (seq: number, ballot: number) => event(seq, "ballot.counted", { data: { ballot } });
  expect([...findReplaced([counted(1, 1), counted(2, 1), counted(3, 2)])]).toEqual([[1, "以重新计票结果为准"]]);
  const corrected = event(3, "case.corrected", { data: { ballot: 2, since: 2 } });
  expect([...findReplaced([counted(1, 1), counted(2, 2), corrected, counted(4, 2)])]).toEqual([[2, "以更正结果为准"]]);
});

it("marks the answers and notices that a correction has replaced", () => {
  const events = [
    answer(1, { stage: "enter" }),
    answer(2, { stage: "check" }),
    answer(3, { stage: "approve" }),
    event(4, "notice.posted", { data: { notice: "n4" } }),
    event(5, "case.corrected", { data: { since: 1, goes_back: true } }),
    event(6, "notice.posted", { data: { notice: "n6", corrects: "n4" } }),
    event(7, "stage.entered", { data: { stage: "approve" } }),
    answer(8, { stage: "approve", task: "t8" }),
    event(9, "task.reopened", { data: { task: "t8" } }),
  ];
  expect(Object.fromEntries(findReplaced(events))).toEqual({
    1: "内容已更正",
    3: "更正后重办",
    4: "已更正",
    8: "已撤回",
  });
});

it("says whether an answer's day or its opinion has been corrected", () => {
  const events = [
    answer(1, { stage: "pay" }),
    answer(2, { stage: "check" }),
    event(3, "opinion.corrected", { data: { answer: 1, day: { same_text: true } } }),
    event(4, "opinion.corrected", { data: { answer: 2, day: {} } }),
  ];
  expect(Object.fromEntries(findReplaced(events))).toEqual({ 1: "日期已更正", 2: "意见已更正" });
});

it("finds the stage of an event by its payload, its task, or the stage before a notice", () => {
  const events = [
    answer(1, { stage: "start" }),
    event(2, "notice.posted"),
    event(3, "task.urged", { data: { task: "t" } }),
    event(4, "case.copied"),
  ];
  expect([...stagesOf(events, [{ id: "t", stage: "open" }]).values()]).toEqual(["start", "start", "open", undefined]);
});

it("does not say that the clerk has raised a supplier's challenge", () => {
  const data = { kind: "purchase-challenge", name: "采购质疑", case: "ZY-1" };
  const lines = linesOf([event(1, "child.opened", { actor, data })]);
  expect(lines.map(shortTextOf)).toEqual(["收到供应商的采购质疑"]);
  expect(lines.map(textOf)).toEqual(["收到供应商的采购质疑（ZY-1），由 李四 登记。"]);
  const online = linesOf([event(1, "child.opened", { actor: { ...actor, name: "安康", role: "supplier" }, data })]);
  expect(online.map(textOf)).toEqual(["收到供应商的采购质疑（ZY-1），由 安康 在网上提出。"]);
});

it("names the person whom a deputy has represented", () => {
  const lines = linesOf([{ ...answer(1, { label: "同意" }), actor: { ...actor, for_name: "王五" } }]);
  expect(lines.map(shortTextOf)).toEqual(["李四 代 王五：同意"]);
});

it("names the true day of an answer that was entered afterwards", () => {
  const lines = linesOf([answer(1, { label: "准入", happened: { day: "2026-12-07" } }), answer(2, { label: "同意" })]);
  expect(lines.map(shortTextOf)).toEqual([expect.stringMatching(/^李四（补录，.*12月7日办理）：准入$/), "李四：同意"]);
});
