import { expect, it } from "vitest";
import type { CaseDetail } from "../../api/types";
import { segmentsOf } from "../../lib/stages";
import { segmentNote } from "./notes";

const at = "2027-04-20T10:00:00+08:00";
const round = (stage: string, title: string, n: number, left?: string) => ({
  stage,
  title,
  segment: "执行",
  round: n,
  entered: at,
  left,
});
const task = (stage: string, unit: string, more: object) =>
  ({
    stage,
    title: "经费到位确认",
    round: 1,
    state: "done",
    options: [],
    holder: { unit },
    ...more,
  }) as unknown as CaseDetail["tasks"][number];

it("sums up a stage of many units over all of them, in the words of their answers", () => {
  const rounds = [1, 2].map((n) => ({ ...round("handover", "经费到位确认", n, at), text: "已接收" }));
  const tasks = [
    task("handover", "a", { answer: "received" }),
    task("handover", "b", { state: "closed" }),
    task("handover", "c", {
      answer: "missing",
      label: "费未到",
      options: [{ answer: "missing", effect: "forward", danger: true }],
    }),
    task("other", "a", { title: "别的环节" }),
    task("other", "b", { title: "别的环节" }),
  ];
  const [segment] = segmentsOf([], rounds, "", "carried", tasks);
  expect(segment && segmentNote(segment, { tasks, waits: [] })).not.toContain("别的环节");
  expect(segment?.rounds).toBe(1);
  expect(segment && segmentNote(segment, { tasks, waits: [] })).toContain(
    "经费到位确认：费未到 1 家，已答 1 家，没有答复 1 家",
  );
});

it("does not sum up a stage that one unit took over from another", () => {
  const tasks = [
    task("review", "a", { state: "closed", closed_at: at }),
    task("review", "b", { opened_at: at, answer: "agree" }),
  ];
  const [segment] = segmentsOf([], [{ ...round("review", "审查", 1, at), text: "受理" }], "", "carried", tasks);
  expect(segment && segmentNote(segment, { tasks, waits: [] })).toMatch(/ 受理$/);
});

it("names the wait, not an optional stage", () => {
  const [segment] = segmentsOf([], [round("change", "澄清和修改", 1)], "执行", "");
  const tasks = [task("change", "a", { state: "open", optional: true })];
  const waits = [{ party: { who: "供应商", does: "提交响应文件" } }] as CaseDetail["waits"];
  expect(segment && segmentNote(segment, { tasks, waits })).toBe("供应商 提交响应文件");
});
