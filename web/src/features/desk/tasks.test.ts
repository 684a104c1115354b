import { describe, expect, it } from "vitest";
import { ApiError } from "../../api/errors";
import type { TaskRow } from "../../api/types";
import { answerEach, adjacentTasks, sharedAnswers } from "./tasks";

const row = (id: string, more: object = {}, offer: object = {}) =>
  ({
    task: { id, state: "open", my: true, kind: "admission", stage: "formal-review", ...more },
    actions: [
      { answer: "accept", allowed: true, many: true, ...offer },
      { answer: "refuse", allowed: true },
    ],
  }) as unknown as TaskRow;

describe("the way through the desk", () => {
  const rows = [
    row("a"),
    row("b", { my: false }),
    row("c"),
    row("d", { state: "blocked" }),
    row("e", {}, { allowed: false }),
  ];
  it("passes over what is not one's own", () => {
    expect(adjacentTasks(rows, "a")).toEqual({ before: undefined, after: "c" });
    expect(adjacentTasks(rows, "c")).toEqual({ before: "a", after: "e" }); // which can be refused
    expect(adjacentTasks(rows, "e")).toEqual({ before: "c", after: undefined });
  });
  it("does not move on into a task that is answered only on occasion", () => {
    expect(adjacentTasks([row("a"), row("b", { optional: true }), row("c")], "a").after).toBe("c");
  });
  it("begins with the first when a task is not in the list", () => {
    expect(adjacentTasks(rows, "z").after).toBe("a");
  });
});

describe("one answer for many", () => {
  const answers = (...rows: TaskRow[]) => sharedAnswers(rows).map((a) => a.answer);
  it("is what each of them can get, at one stage", () => {
    expect(answers(row("a"), row("b"))).toEqual(["accept"]);
    expect(answers(row("a"), row("b", { stage: "decision" }))).toEqual([]);
    expect(answers(row("a"), row("b", { kind: "consent" }))).toEqual([]);
    expect(answers(row("a"), row("b", {}, { allowed: false }))).toEqual([]);
    expect(answers(row("a"), row("b", {}, { many: undefined }))).toEqual([]);
    expect(answers()).toEqual([]);
  });
});

it("tells what a colleague has done from what has failed, and counts neither as done", async () => {
  const rows = ["done", "colleague", "broken"].map(
    (id) =>
      ({ task: { id, state: "open", my: true }, actions: [{ answer: "agree", many: true, allowed: true }] }) as TaskRow,
  );
  const result = await answerEach(rows, "agree", async ({ task }) => {
    if (task.id !== "done") {
      throw task.id === "colleague"
        ? new ApiError(409, "task.closed", "王五已先一步「同意」。")
        : new ApiError(500, "internal", "出错了。");
    }
  });
  expect(result.done).toBe(1);
  expect(result.skipped.map((s) => [s.row.task.id, s.why])).toEqual([["colleague", "王五已先一步「同意」。"]]);
  expect(result.failed.map((s) => s.row.task.id)).toEqual(["broken"]);
});
