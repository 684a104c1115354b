import type { Task } from "../api/types";

/** What a dot says. Each has a sign of its own: paper has no colour. */
export const marks = {
  against: ["✕", "不同意"],
  unless: ["!", "附条件"],
  agreed: ["✓", "已答"],
  silent: ["–", "没有答复"],
  late: ["超", "超期未答"],
  vacant: ["空", "岗位空缺"],
  open: ["", "未答"],
} as const;

export type Mark = keyof typeof marks;

export const isOpen = (t: Task) => t.state === "open" || t.state === "blocked";

export function markOf(t: Task): Mark {
  if (isOpen(t)) {
    return t.unmanned ? "vacant" : t.card === "red" ? "late" : "open";
  }
  if (t.state !== "done") {
    return "silent";
  }
  const option = t.options.find((o) => o.answer === t.answer);
  if (t.answer === "object" || option?.danger || (option && option.effect !== "forward")) {
    return "against";
  }
  return t.answer === "agree_if" ? "unless" : "agreed";
}

/** The last word of each unit in a stage. */
export interface Hearing {
  stage: string;
  title: string;
  tasks: Task[];
}

/** The stages in the order in which they began. Who was asked again counts once; extra signers stand beside those who added them. */
export function hearings(tasks: Task[]): Hearing[] {
  const stages = new Map<string, Map<string, Task>>();
  for (const t of tasks) {
    const said = stages.get(t.stage) ?? new Map<string, Task>();
    const key = t.added || said.get(t.holder.unit)?.round === t.round ? t.id : t.holder.unit;
    stages.set(t.stage, said.set(key, t));
  }
  return [...stages].map(([stage, said]) => {
    const all = [...said.values()];
    return { stage, title: all[0]?.title ?? "", tasks: all };
  });
}

/** Three answers are read faster as a picture. */
export const isMany = (h: Hearing) => h.tasks.length >= 3;

/** How many have each mark, objections first. */
export function tally(tasks: Task[]): [Mark, number][] {
  return (Object.keys(marks) as Mark[])
    .map((m): [Mark, number] => [m, tasks.filter((t) => markOf(t) === m).length])
    .filter(([, n]) => n > 0);
}

/** What a decider should read, objections and conditions first, then the newest. */
export function voices(all: Hearing[]): Task[] {
  const weight = (t: Task) => Object.keys(marks).indexOf(markOf(t));
  return all
    .flatMap((h) => h.tasks.filter((t) => t.state === "done" && (t.opinion || !isMany(h) || markOf(t) !== "agreed")))
    .sort((a, b) => weight(a) - weight(b) || b.seq - a.seq);
}
