import type { Task } from "../api/types";

/** The stage in which a correction is confirmed (procedure.ConfirmationStage). It is on no procedure's path. */
export const confirmationStage = "Correction";

/** What follows the title of a stage from its second round on. The rounds of a confirmation repeat nothing. */
export function roundNote({ stage, round }: { stage: string; round: number }): string {
  return round > 1 && stage !== confirmationStage ? `（第 ${round} 轮）` : "";
}

interface StageDef {
  name: string;
  title: string;
  segment: string;
}
interface StageRound {
  stage: string;
  title: string;
  segment: string;
  round: number;
  entered: string;
  left?: string;
  text?: string;
}

export interface Segment {
  title: string;
  /** ended: the case ended there without having been carried through. */
  state: "done" | "now" | "ahead" | "skipped" | "ended";
  /** How often the case has come to it. A later stage that only repeats itself, such as a correction, does not count. */
  rounds: number;
  stages: StageRound[];
}

/**
 * The stages that several units go through, each in rounds of its own: one body decides them, yet two units have held them at
 * the same time. The rounds do not show this, because all units share one entry for each round number.
 */
export function stagesOfEachUnit(tasks: Task[]): Set<string> {
  const stages = new Set<string>();
  const previous = new Map<string, Task>();
  for (const task of tasks.filter((t) => !t.sign && !t.added)) {
    const other = previous.get(task.stage);
    const overlaps = other && (!other.closed_at || Date.parse(other.closed_at) > Date.parse(task.opened_at));
    if (overlaps && other.holder.unit !== task.holder.unit) {
      stages.add(task.stage);
    }
    previous.set(task.stage, task);
  }
  return stages;
}

/**
 * The segments of the stage bar in procedure order, with the rounds actually run, for a case that is completed, ended
 * early or still open.
 */
export function segmentsOf(
  defs: StageDef[],
  entered: StageRound[],
  current: string,
  end: "" | "carried" | "cut",
  tasks: Task[] = [],
): Segment[] {
  const rounds = entered.filter((r) => r.stage !== confirmationStage);
  const titles = [...new Set(defs.map((d) => d.segment))];
  for (const r of rounds) {
    if (!titles.includes(r.segment)) {
      titles.push(r.segment);
    }
  }
  const last = titles.map((t) => rounds.some((r) => r.segment === t)).lastIndexOf(true);
  const ofEach = stagesOfEachUnit(tasks);
  return titles.map((title, i) => {
    const own = rounds.filter((r) => r.segment === title);
    const running = !end && (own.some((r) => !r.left) || title === current);
    const reached = end === "cut" && i === last ? "ended" : "done";
    const state = running ? "now" : own.length > 0 ? reached : i < last || end ? "skipped" : "ahead";
    const visits = own.filter((r) => r.stage === own[0]?.stage || r.stage !== rounds[rounds.indexOf(r) - 1]?.stage);
    const count = visits.reduce((n, r) => Math.max(n, ofEach.has(r.stage) ? 1 : r.round), 0);
    return { title, state, rounds: count, stages: own };
  });
}
