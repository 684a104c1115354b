import type { Counts, Duty, TaskRow } from "../../api/types";
import type { TaskFilter } from "./api";

/** A row of the desk. */
export type DeskRow = TaskRow | Duty;

export const isDuty = (row: DeskRow): row is Duty => "matter" in row;

/** The duties that the desk's filter lets through. The server filters the tasks. */
export function filterDuties(duties: Duty[], { due, kind, text }: Partial<TaskFilter>, today: string): Duty[] {
  const words = (text ?? "").toLowerCase().split(/\s+/);
  return duties.filter((duty) => {
    const shown = [duty.matter, duty.title, duty.case, duty.note, duty.payment?.payee].join(" ").toLowerCase();
    const isDue = due === "today" ? duty.day === today : !due || duty.card === due;
    return isDue && (!kind || duty.kind === kind) && words.every((word) => shown.includes(word));
  });
}

/** The counts of tasks with the user's duties added, and the late ones that he sees. Optional duties do not count. */
export function addDuties(counts: Counts, duties: Duty[], late: Duty[], today: string): Counts {
  const count = (due: "today" | "yellow" | "red") => counts[due] + filterDuties(duties, { due }, today).length;
  return {
    ...counts,
    todo: counts.todo + (counts.duties ?? 0),
    overdue: counts.overdue + late.length,
    today: count("today"),
    yellow: count("yellow"),
    red: count("red"),
  };
}

const never = "9999";

function dayOf(row: DeskRow): string {
  const { day, expected } = isDuty(row) ? row : row.task;
  return day || expected || never;
}

/** Puts each duty among the tasks, which keep their order. A duty takes the place of the task that it names. */
export function mergeRows(tasks: TaskRow[], duties: Duty[], sort: TaskFilter["sort"]): DeskRow[] {
  const rows: DeskRow[] = tasks.filter((row) => !duties.some((duty) => duty.task === row.task.id));
  for (const duty of duties) {
    const comesLater = (row: DeskRow) =>
      sort === "opened"
        ? Date.parse(isDuty(row) ? row.since : row.task.opened_at) < Date.parse(duty.since)
        : dayOf(row) > dayOf(duty);
    const at = rows.findIndex(comesLater);
    rows.splice(at < 0 ? rows.length : at, 0, duty);
  }
  return rows;
}

/** Whether nothing is left on the desk once a task is answered. `counts` include the duties. */
export function isLastOnDesk(counts: Counts, duties: Duty[]): boolean {
  return counts.todo <= 1 && duties.every((duty) => duty.optional);
}
