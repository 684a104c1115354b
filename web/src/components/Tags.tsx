import type { operations } from "../api/schema";
import type { TimeLeft } from "../api/types";
import { useToday } from "../app/now";
import { dueToday, hourOf, shortDay } from "../lib/dates";
import { holderTitle } from "../lib/names";

/** Shows in text and colour that a deadline is near (黄牌, yellow card) or has passed (红牌, red card). */
export function CardTag({ card }: { card?: string }) {
  if (card === "red") {
    return <span className="tag tag-red">红牌</span>;
  }
  if (card === "yellow") {
    return <span className="tag tag-yellow">黄牌</span>;
  }
  return null;
}

interface DueProps {
  day?: string;
  due?: string | null;
  left?: TimeLeft;
  card?: string;
  paused?: boolean;
  /** Set while the case is suspended (挂起), so that nobody can act on it. */
  suspended?: object | boolean;
  /** The day by which a task without a deadline is expected. */
  expected?: string;
  /** The day on which the next step begins, if the case waits for that. */
  begins?: string;
  /** Nobody waits for the task. */
  optional?: boolean;
}

/** Shows the time left until a deadline, as worded by the server, and the due date with its weekday. */
export function DueTag({ day, due, left, card, paused, suspended, expected, begins, optional }: DueProps) {
  const today = useToday();
  const year = today.slice(0, 4);
  const limit = dueToday(day, due, today) ? "当天" : "前";
  if (suspended) {
    return <span className="due due-paused">已挂起</span>;
  }
  if (paused) {
    return card === "red" ? (
      <span className="due text-late">超期后暂停计时</span>
    ) : (
      <span className="due due-paused">已暂停计时</span>
    );
  }
  if (optional) {
    return <span className="due due-none">可选</span>;
  }
  if (begins) {
    return <span className="due due-none">{shortDay(begins, year)}起</span>;
  }
  if (expected) {
    return (
      <span className="due due-none">{`${expected < today ? "原预计" : "预计"} ${shortDay(expected, year)}前`}</span>
    );
  }
  if (!left) {
    return <span className="due due-none">{day ? `${shortDay(day, year)}${limit}` : "无期限"}</span>;
  }
  return (
    <span className={`due due-${left.tone}`}>
      <span className="due-left">
        {left.text} <CardTag card={card ?? (left.tone === "red" ? "red" : undefined)} />
      </span>
      <span className="due-day">{`${shortDay(day, year)}${hourOf(due)}${limit}`}</span>
    </span>
  );
}

interface HolderLike {
  unit_name: string;
  role_name?: string;
  user_name?: string;
}

/** Shows who holds a task, and on whose behalf if it is delegated. */
export function HolderTag({ holder, mine, acting }: { holder: HolderLike; mine?: boolean; acting?: string }) {
  return (
    <span className="holder">
      {acting ? <ActingTag who={acting} /> : mine ? <span className="tag tag-accent">我</span> : null}
      <span className="holder-name">{holderTitle(holder)}</span>
      {holder.role_name && !holder.user_name ? <span className="holder-role">{holder.role_name}</span> : null}
    </span>
  );
}

/** Shows on whose behalf the user acts, as 代 (“for”) followed by that person's name and unit. */
export function ActingTag({ who }: { who: string }) {
  return <span className="tag tag-yellow">代 {who}</span>;
}

/** Shows the state of a case, with its procedure's label if one is given. */
export function StateTag({ state, name }: { state: string; name?: string }) {
  const [text, colour] = states[state] ?? [state, "grey"];
  return <span className={`tag tag-${colour}`}>{name ?? text}</span>;
}

type CaseStateCode = NonNullable<NonNullable<operations["cases"]["parameters"]["query"]>["state"]>;

const words = {
  running: ["办理中", "accent"],
  executing: ["执行中", "accent"],
  completed: ["已办结", "grey"],
  rejected: ["未通过", "grey"],
  refused: ["不予受理", "grey"],
  withdrawn: ["已撤销", "grey"],
  cancelled: ["批准后撤销", "grey"],
  revoked: ["撤销批准", "grey"],
  lapsed: ["已失效", "grey"],
  terminated: ["已终止", "grey"],
} satisfies Record<CaseStateCode, [string, string]>;

export const caseStates = Object.keys(words) as (keyof typeof words)[];

/** The label and colour of each state. */
export const states: Record<string, [string, string]> = words;
