import type { ActionOffer, TaskRow } from "../../api/types";

/** The tasks before and after one that can be decided too. */
export function adjacentTasks(rows: TaskRow[], task: string | undefined): { before?: string; after?: string } {
  const at = rows.findIndex((r) => r.task.id === task);
  const open = (r: TaskRow) => r.task.id !== task && canAnswer(r);
  return {
    before: rows.slice(0, Math.max(at, 0)).filter(open).at(-1)?.task.id,
    after: rows.slice(at + 1).find(open)?.task.id,
  };
}

/** Whether one can answer a task now. */
export function canAnswer({ task, actions }: TaskRow): boolean {
  return task.state === "open" && task.my && (actions ?? []).some((a) => a.allowed);
}

/** The answers that a task can get together with others. */
export function bulkAnswersOf(row: TaskRow): ActionOffer[] {
  return canAnswer(row) ? (row.actions ?? []).filter((a) => a.many && a.allowed) : [];
}

/** The answers that all of some tasks can get at once: they are of one procedure and at one stage. */
export function sharedAnswers(rows: TaskRow[]): ActionOffer[] {
  const [first, ...others] = rows;
  return first
    ? bulkAnswersOf(first).filter((a) => others.every((r) => alike(r, first) && bulkAnswersOf(r).some((o) => o.answer === a.answer)))
    : [];
}

export function alike(a: TaskRow, b: TaskRow): boolean {
  return a.task.kind === b.task.kind && a.task.stage === b.task.stage;
}
