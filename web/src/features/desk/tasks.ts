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
  return canAnswer(row) ? (row.actions ?? []).filter((a) => a.many && a.allowed) : [];
}

/** Whether a task has a tick box. */
export function canTick(row: TaskRow): boolean {
  return bulkAnswersOf(row).length > 0;
}

/**
 * Returns the bulk answers that all the tasks allow. The tasks must be of one procedure and at one stage. Versions of a
 * designed procedure may use one code for different answers, so the labels must agree too.
 */
export function sharedAnswers(rows: TaskRow[]): ActionOffer[] {
  const [first, ...others] = rows;
  return first
    ? bulkAnswersOf(first).filter((a) =>
        others.every(
          (r) => alike(r, first) && bulkAnswersOf(r).some((o) => o.answer === a.answer && o.label === a.label),
        ),
      )
    : [];
}

export function alike(a: TaskRow, b: TaskRow): boolean {
  return a.task.kind === b.task.kind && a.task.stage === b.task.stage;
}

/** Returns those of the ticked rows that are still chosen. Each stays as the user saw it when he ticked it. */
export function stillChosen(ticked: TaskRow[], chosen: TaskRow[]): TaskRow[] {
  const ids = new Set(chosen.map((row) => row.task.id));
  return ticked.filter((row) => ids.has(row.task.id));
}

export interface Refused {
  row: TaskRow;
  why: string;
}

/** Refusals that mean that a task no longer waits for the user, so that a retry is pointless. */
const settled = ["task.closed", "case.closed", "task.not_holder", "task.not_found"];

/** Refusals that mean that the row is outdated, so that the user must look at the case before answering again. */
const outdated = ["task.changed", "task.singly"];

/** What has become of the rows of a batch. Only those that have failed are worth a retry. */
export interface Outcome {
  done: TaskRow[];
  skipped: Refused[];
  changed: Refused[];
  failed: Refused[];
}

export function emptyOutcome(): Outcome {
  return { done: [], skipped: [], changed: [], failed: [] };
}

/** Returns the outcome of a batch after a retry of the rows that had failed. */
export function addRetry(before: Outcome, retry: Outcome): Outcome {
  return {
    done: [...before.done, ...retry.done],
    skipped: [...before.skipped, ...retry.skipped],
    changed: [...before.changed, ...retry.changed],
    failed: retry.failed,
  };
}

/** Returns the numbers of the rows' cases, each once, if they belong to a designed procedure. */
export function listedCases(rows: TaskRow[]): string[] {
  return [...new Set(rows.filter((row) => row.batch).map((row) => row.task.case))];
}

/** Returns the total of the rows in fen; undefined unless the sum of each is known. */
export function totalOf(rows: TaskRow[]): number | undefined {
  const isKnown = rows.length > 0 && rows.every((row) => row.payment);
  return isKnown ? rows.reduce((total, row) => total + (row.payment?.fen ?? 0), 0) : undefined;
}

/** Sends one answer for each row in turn. Every row ends up in one list of the outcome. */
export async function answerEach(
  rows: TaskRow[],
  answer: string | undefined,
  send: (row: TaskRow, offer: ActionOffer, index: number) => Promise<unknown>,
): Promise<Outcome> {
  const outcome = emptyOutcome();
  for (const [i, row] of rows.entries()) {
    const offer = bulkAnswersOf(row).find((a) => a.answer === answer);
    if (!offer) {
      outcome.skipped.push({ row, why: "该待办不支持此办理结果。" });
      continue;
    }
    try {
      await send(row, offer, i);
      outcome.done.push(row);
    } catch (error) {
      outcome[classifyRefusal(error)].push({ row, why: errorMessage(error) });
    }
  }
  return outcome;
}

function classifyRefusal(error: unknown): "skipped" | "changed" | "failed" {
  const code = error instanceof ApiError ? error.code : "";
  if (settled.includes(code)) {
    return "skipped";
  }
  return outdated.includes(code) ? "changed" : "failed";
}
