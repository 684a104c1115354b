import type { Counts, Duty, TaskRow } from "../../api/types";
import { shortList } from "../../components/LoadMore";
import type { TaskFilter } from "./api";

// Merges duties into the user's task list (the desk). A duty is work that is owed but is not a workflow task, such as a
// payment. A box is one view of that list, such as the user's own work or overdue work.

/** A row of the desk. */
export type DeskRow = TaskRow | Duty;

export const isDuty = (row: DeskRow): row is Duty => "matter" in row;

function isDue(work: { day?: string; card?: string; suspended?: object }, due: TaskFilter["due"], today: string) {
  if (!due) {
    return true;
  }
  return !work.suspended && (due === "today" ? work.day === today : work.card === due);
}

/** The duties that the desk's filter lets through. The server filters the tasks. */
export function filterDuties(duties: Duty[], { due, kind, text }: Partial<TaskFilter>, today: string): Duty[] {
  const words = (text ?? "").toLowerCase().split(/\s+/);
  return duties.filter((duty) => {
    const shown = [duty.matter, duty.title, duty.case, duty.note, duty.payment?.payee].join(" ").toLowerCase();
    return isDue(duty, due, today) && (!kind || duty.kind === kind) && words.every((word) => shown.includes(word));
  });
}

/** The duties of a box, and those of its tasks that are loaded. */
export interface Box {
  tasks: TaskRow[];
  duties: Duty[];
}

/**
 * The counts of tasks with the duties added, less the tasks that have no row. Optional duties do not count. The box
 * `late` has only other people's work, and so has its count. A duty that is due counts for each of its cases that is.
 */
export function addDuties(counts: Counts, own: Box, late: Box, today: string): Counts {
  const hidden = listHiddenTasks(own);
  const count = (due: "today" | "yellow" | "red") => {
    const tasks = hidden.filter((row) => isDue(row.task, due, today));
    const duties = own.duties.filter((duty) => isDue(duty, due, today));
    return counts[due] + countCases({ tasks, duties }) - tasks.length;
  };
  return {
    ...counts,
    todo: counts.todo + (counts.duties ?? 0),
    overdue: (counts.overdue_of_others ?? 0) + countCases(late) - listHiddenTasks(late).length,
    today: count("today"),
    yellow: count("yellow"),
    red: count("red"),
  };
}

/** Counts each duty once, or once for each of the box's tasks that it answers together. */
function countCases({ tasks, duties }: Box): number {
  const answered = (duty: Duty) => tasks.filter((row) => duty.tasks?.includes(row.task.id)).length;
  return duties.reduce((sum, duty) => sum + Math.max(answered(duty), 1), 0);
}

type Task = TaskRow["task"];

/**
 * Returns a key that open tasks share if they ask several posts of one unit for an answer that any of them may give.
 */
function workOf(task: Task): string {
  const isShared = task.sign === "any" && task.state === "open" && !task.added && !task.holder.user;
  return isShared ? [task.case, task.stage, task.round, task.lane, task.holder.unit].join("/") : task.id;
}

/** Returns the tasks that a duty replaces, and other people's tasks whose work already has a row. */
function listHiddenTasks({ tasks, duties }: Box): TaskRow[] {
  const isReplaced = (row: TaskRow) =>
    duties.some((duty) => duty.task === row.task.id || duty.tasks?.includes(row.task.id));
  const preferred = [
    ...tasks.filter((row) => row.task.my || isReplaced(row)),
    ...tasks.filter((row) => !row.task.unmanned),
    ...tasks,
  ];
  const shown = new Map(preferred.reverse().map((row) => [workOf(row.task), row]));
  return tasks.filter((row) => isReplaced(row) || (!row.task.my && shown.get(workOf(row.task)) !== row));
}

const never = "9999";

function dayOf(row: DeskRow): string {
  const { day, expected } = isDuty(row) ? row : { ...row.task, ...row.pay_by };
  return day || expected || never;
}

/** Puts each duty among the tasks, which keep their order. A duty takes the place of the task that it names. */
export function mergeRows(tasks: TaskRow[], duties: Duty[], sort: TaskFilter["sort"]): DeskRow[] {
  const hidden = listHiddenTasks({ tasks, duties });
  const rows: DeskRow[] = tasks.filter((row) => !hidden.includes(row));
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

/** Returns the line below a whole list: how many rows it has, and how many of them the number of 待办 leaves out. */
export function describeTotal(rows: DeskRow[], box: TaskFilter["box"]): string {
  const optional = box === "todo" ? rows.filter((row) => (isDuty(row) ? row : row.task).optional).length : 0;
  if (optional > 0) {
    return `共 ${rows.length} 条，其中 ${optional} 条为可选，不计入待办数`;
  }
  return rows.length > shortList ? `共 ${rows.length} 条，已全部显示` : "";
}

/** Whether nothing is left on the desk once a task is answered. `counts` include the duties. */
export function isLastOnDesk(counts: Counts, duties: Duty[]): boolean {
  return counts.todo <= 1 && duties.every((duty) => duty.optional);
}
