import { expect, it } from "vitest";
import type { EventView } from "../../api/types";
import { linesOf, numbersOf, textOf } from "./lines";

const clock = { user: "", name: "系统·超时" };
const event = (seq: number, part: Partial<EventView> = {}): EventView =>
  ({
    seq,
    type: "task.reminded",
    text: "亮黄牌：临近到期，还没有办理。",
    at: "2026-12-17T01:00:05Z",
    actor: clock,
    attachments: null,
    ...part,
  }) as EventView;

it("folds what the clock says of several people at one moment", () => {
  const lines = linesOf([
    event(8, { about: "听雨社区「执行进展」" }),
    event(7, { about: "槐荫社区「执行进展」" }),
    event(6),
  ]);
  expect(lines).toHaveLength(1);
  expect(lines[0]).toMatchObject({ count: 3, about: ["听雨社区「执行进展」", "槐荫社区「执行进展」"] });
  expect(lines.map(numbersOf)).toEqual(["记录 6 至 8"]);
});

it("keeps apart what differs", () => {
  const person = { user: "li", name: "示例-李四" };
  for (const other of [
    { text: "亮红牌：已过期限，还没有办理。" },
    { at: "2026-12-17T01:01:05Z" },
    { actor: person },
    { note: "意见" },
    { type: "stage.entered" },
  ]) {
    expect(linesOf([event(1), event(2, other as Partial<EventView>)])).toHaveLength(2);
  }
  expect(linesOf([event(1, { actor: person as never }), event(2, { actor: person as never })])).toHaveLength(2);
  expect(numbersOf(linesOf([event(4)])[0] as never)).toBe("记录 4");
});

it("gives one line to a reminder for many, and to the start of many child cases", () => {
  const actor = { user: "li", name: "李四" };
  const urged = (seq: number, command: string) =>
    event(seq, { type: "task.urged", text: `催办 ${seq}`, actor, command });
  const opened = (seq: number) => event(seq, { type: "child.opened", text: `发起 ${seq}`, actor });
  expect(linesOf([opened(1), opened(2), urged(3, "a"), urged(4, "a"), urged(5, "b")]).map(textOf)).toEqual([
    "李四 发起了 2 件子办件。",
    "李四 催办了 2 家。",
    "催办 5",
  ]);
});
