import type { EventView } from "../../api/types";
import { clockTime, dayOf } from "../../lib/dates";
import { actorTitle, isSystem } from "../../lib/names";

/** One line of the diary: an event, with those like it that happened at the same moment. */
export interface Line {
  first: EventView;
  last: EventView;
  count: number;
  /** Whose tasks, or which child cases, they concern. */
  about: string[];
}

/** Folds into one line what the system says of several people at once, and what one action of a person did to many. */
export function linesOf(events: EventView[]): Line[] {
  const lines: Line[] = [];
  for (const e of events) {
    const open = lines.at(-1);
    if (open && alike(open.first, e)) {
      open.last = e;
      open.count++;
      open.about.push(...aboutOf(e));
    } else {
      lines.push({ first: e, last: e, count: 1, about: aboutOf(e) });
    }
  }
  return lines;
}

const aboutOf = (e: EventView) => (e.about ? [e.about] : []);

function alike(a: EventView, b: EventView): boolean {
  if (a.type === "task.urged" || a.type === "child.opened") {
    const oneAction = a.type === "child.opened" || (Boolean(a.command) && a.command === b.command);
    return a.type === b.type && a.actor.user === b.actor.user && oneAction;
  }
  const bare = (e: EventView) => isSystem(e.actor) && !e.note && !e.attachments?.length;
  return bare(a) && bare(b) && a.type === b.type && a.text === b.text && minute(a) === minute(b);
}

/** The sentence of a line. */
export function textOf({ first, count }: Line): string {
  if (count === 1) {
    return first.text;
  }
  const by = isSystem(first.actor) ? "系统" : `${actorTitle(first.actor)} `;
  switch (first.type) {
    case "task.urged":
      return `${by}催办了 ${count} 家。`;
    case "child.opened":
      return `${by}发起了 ${count} 件子办件。`;
    default:
      return `${first.text} 共 ${count} 处`;
  }
}

const minute = (e: EventView) => `${dayOf(e.at)} ${clockTime(e.at)}`;

/** The numbers of a line in the record, whichever way round it is read. */
export function numbersOf({ first, last }: Line): string {
  const [low, high] = [first.seq, last.seq].sort((a, b) => a - b);
  return low === high ? `记录 ${low}` : `记录 ${low} 至 ${high}`;
}
