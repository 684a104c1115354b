import type { Schemas } from "../../api/types";
import { shortDay } from "../../lib/dates";
import type { ServerGraph, ServerStep } from "../flow/fromServer";

type Day = Schemas["CaseDays"]["line"][number];

/** Whether a step lies on the way that a case takes when all goes well. */
const isUsual = (s: ServerStep) => !s.optional && !s.exception && s.kind !== "end";

/** The share of a phase that lies behind the case, from 0 to 1. A step that is under way counts half. */
export function shareDone(graph: ServerGraph, phase: ServerGraph["phases"][number]): number {
  if (phase.state !== "current") {
    return phase.state === "done" ? 1 : 0;
  }
  const steps = graph.steps.filter((s) => s.phase === phase.name && isUsual(s));
  const weights: Record<string, number> = { done: 1, current: 0.5 };
  return steps.reduce((sum, s) => sum + (weights[s.mark?.state ?? ""] ?? 0), 0) / Math.max(1, steps.length);
}

/** The next steps that somebody has to take, each with its planned day, or else with the post that takes it. */
export function nextSteps(graph: ServerGraph, days: Day[]): { id: string; title: string; note: string }[] {
  const reached = graph.steps.map((s) => isUsual(s) && s.mark?.state !== "ahead").lastIndexOf(true);
  const steps = graph.steps
    .slice(reached + 1)
    .filter((s) => isUsual(s) && s.kind === "task")
    .slice(0, 4)
    .map(({ id, title, stages, who = "", when }) => {
      const planned = days.find((d) => d.state === "coming" && stages?.includes(d.stage ?? ""));
      const note = planned ? describeDay(planned) : [when, who].filter(Boolean).join("：");
      return { id, title, note, day: planned?.day ?? "" };
    });
  // Steps that run side by side may be due in another order than they are drawn.
  return steps.every((s) => s.day) ? steps.sort((a, b) => a.day.localeCompare(b.day)) : steps;
}

function describeDay({ day, chosen, earliest }: Day): string {
  if (chosen) {
    return shortDay(day);
  }
  return `${shortDay(day)}${earliest === day ? "起" : "前"}`;
}
