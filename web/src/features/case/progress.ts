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

/** Whether a case can get from one step to a good end without passing another, on the usual steps alone. */
function canAvoid({ steps, edges }: ServerGraph, from: ServerStep, avoided: ServerStep): boolean {
  const reached = new Set([from]);
  for (const step of reached) {
    const onward = edges.filter((e) => e.from === step.id && !e.back).map((e) => e.to);
    for (const next of steps.filter((s) => onward.includes(s.id) && !s.exception && s !== avoided)) {
      reached.add(next);
    }
  }
  return [...reached].some((s) => s.kind === "end");
}

/**
 * The next steps that somebody has to take, without those to which only some answers lead. A step that names its condition, runs
 * beside another or has a planned day is listed. Each has its planned day, or else the post that takes it.
 */
export function nextSteps(graph: ServerGraph, days: Day[]): { id: string; title: string; note: string }[] {
  const reached = graph.steps.map((s) => isUsual(s) && s.mark?.state !== "ahead").lastIndexOf(true);
  const from = graph.steps[reached];
  const plannedDay = (s: ServerStep) => days.find((d) => d.state === "coming" && s.stages?.includes(d.stage ?? ""));
  const isExpected = (s: ServerStep) => s.when || s.group || plannedDay(s) || !from || !canAvoid(graph, from, s);
  const steps = graph.steps
    .slice(reached + 1)
    .filter((s) => isUsual(s) && s.kind === "task" && isExpected(s))
    .slice(0, 4)
    .map((step) => {
      const { id, title, who = "", when } = step;
      const planned = plannedDay(step);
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
