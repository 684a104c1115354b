import type { ServerGraph, ServerStep } from "../flow/fromServer";

// Computes a case's progress bar from the graph of its procedure.

/** Whether a step lies on the way that a case takes when all goes well. */
const isUsual = (s: ServerStep) => !s.optional && !s.exception && s.kind !== "end";

/** The share of a phase that lies behind the case, from 0 to 1. A step that is under way counts half. */
export function shareDone(graph: ServerGraph, phase: ServerGraph["phases"][number]): number {
  if (phase.state !== "current") {
    return phase.state === "done" ? 1 : 0;
  }
  const steps = graph.steps.filter((s) => s.phase === phase.name && isUsual(s) && !s.mark?.unneeded);
  const weights: Record<string, number> = { done: 1, current: 0.5 };
  return steps.reduce((sum, s) => sum + (weights[s.mark?.state ?? ""] ?? 0), 0) / Math.max(1, steps.length);
}
