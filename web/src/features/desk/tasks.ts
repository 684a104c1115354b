import { ApiError, errorMessage } from "../../api/errors";
import type { ActionOffer, TaskRow } from "../../api/types";

/** Returns the nearest tasks before and after `task` that the user can answer. Optional tasks are skipped. */
export function adjacentTasks(rows: TaskRow[], task: string | undefined): { before?: string; after?: string } {
  const at = rows.findIndex((r) => r.task.id === task);
  const open = (r: TaskRow) => r.task.id !== task && !r.task.optional && canAnswer(r);
  return {
    before: rows.slice(0, Math.max(at, 0)).filter(open).at(-1)?.task.id,
    after: rows.slice(at + 1).find(open)?.task.id,
  };
}

/** Whether one can answer a task now. */
export function canAnswer({ task, actions }: TaskRow): boolean {
  return task.state === "open" && task.my && (actions ?? []).some((a) => a.allowed);
}

/** Returns the answers that a task allows in a bulk action. */
export function bulkAnswersOf(row: TaskRow): ActionOffer[] {
  return canAnswer(row) ? (row.actions ?? []).filter((a) => a.many && a.allowed && !a.replaced) : [];
}

/** Returns the bulk answers that all the tasks allow. The tasks must be of one procedure and at one stage. */
export function sharedAnswers(rows: TaskRow[]): ActionOffer[] {
  const [first, ...others] = rows;
  return first
    ? bulkAnswersOf(first).filter((a) =>
        others.every((r) => alike(r, first) && bulkAnswersOf(r).some((o) => o.answer === a.answer)),
      )
    : [];
}

export function alike(a: TaskRow, b: TaskRow): boolean {
  return a.task.kind === b.task.kind && a.task.stage === b.task.stage;
}

export interface Refused {
  row: TaskRow;
  why: string;
}

/** Refusals that mean that a task no longer waits for the user, so that a retry is pointless. */
const settled = ["task.closed", "case.closed", "task.not_holder", "task.not_found"];

/** Sends one answer for each row in turn. Every row ends up as done, skipped or failed. */
export async function answerEach(
  rows: TaskRow[],
  answer: string | undefined,
  send: (row: TaskRow, offer: ActionOffer, index: number) => Promise<unknown>,
) {
  const result = { done: 0, skipped: [] as Refused[], failed: [] as Refused[] };
  for (const [i, row] of rows.entries()) {
    const offer = bulkAnswersOf(row).find((a) => a.answer === answer);
    if (!offer) {
      result.skipped.push({ row, why: "该待办不支持此办理结果。" });
      continue;
    }
    try {
      await send(row, offer, i);
      result.done++;
    } catch (error) {
      const list = error instanceof ApiError && settled.includes(error.code) ? result.skipped : result.failed;
      list.push({ row, why: errorMessage(error) });
    }
  }
  return result;
}
