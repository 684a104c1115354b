// Converts the server's graph of a case or procedure into the input of the flow chart.
import type { components } from "../../api/schema";
import type { CaseDetail, Forecast } from "../../api/types";
import { plainDay } from "../../lib/dates";
import type { Graph, Phase, Step } from "./types";

export type ServerGraph = components["schemas"]["ProcedureGraph"];
export type ServerStep = ServerGraph["steps"][number];

/** Formats a day for the little room in a step: 9月15日, and in another year 2028年1月. */
const narrowDay = (day?: string) => plainDay(day).replace(/(年\d+月).*/, "$1");

type AnsweredTask = { stage: string; answer?: string };

/** The tasks of a case, and the stages of its version. */
type CaseSteps = { tasks: AnsweredTask[]; stages: { name: string }[] };

/** Returns the graph to draw. A forecast gives the steps ahead their expected days. */
export function toPicture(graph: ServerGraph, forecast?: Forecast, ofCase?: CaseSteps): Graph {
  return {
    phases: graph.phases.map(toPhase),
    steps: graph.steps.map((step) => ({
      id: step.id,
      phase: phaseOf(step, graph),
      title: step.title,
      note: (ofCase && describeMissedEntry(step, ofCase)) ?? noteOf(step, forecast),
      when: branchOf(step),
      state: step.mark && stepStates[step.mark.state],
      end: step.kind === "end",
      aside: step.exception,
      optional: step.optional,
      group: step.group,
      busy: Boolean(step.count),
      badge: badgeOf(step),
    })),
    edges: graph.edges.map((edge) => {
      const isSaid = graph.steps.some((s) => s.id === edge.to && branchOf(s) === edge.label);
      return isSaid ? { ...edge, label: undefined } : edge;
    }),
  };
}

/** Returns the condition of a step that is a branch of a definition. Any other step has its condition as its note. */
const branchOf = (step: ServerStep) => (step.line && !step.group && !step.optional ? step.when : undefined);

/** Returns the graph with a label on the usual way out of each current step that has several: the answer that leads there. */
export function labelCurrentExits(graph: ServerGraph, stages: CaseDetail["procedure"]["stages"]): ServerGraph {
  const edges = graph.edges.map((edge) => {
    const [from, to] = [edge.from, edge.to].map((id) => graph.steps.find((s) => s.id === id));
    const isChoice = graph.edges.some((other) => other !== edge && other.from === edge.from);
    if (edge.label || from?.mark?.state !== "current" || !isChoice) {
      return edge;
    }
    const answers = stages.filter((s) => from.stages?.includes(s.name)).flatMap((s) => s.options ?? []);
    const answer = answers.find((a) => a.then?.some((stage) => to?.stages?.includes(stage)));
    return { ...edge, label: answer?.said ?? answer?.label };
  });
  return { ...graph, edges };
}

/** Returns the picture without the tick of a step that was answered with a dispute, since that confirms nothing. */
export function markDisputes(picture: Graph, tasks: AnsweredTask[]): Graph {
  const isDisputed = (step: Step) => tasks.some((t) => t.stage === step.id && t.answer === "dispute");
  const steps = picture.steps.map((step): Step => {
    return isDisputed(step) ? { ...step, state: "stopped", note: "有异议" } : step;
  });
  return { ...picture, steps };
}

const stepStates: Partial<Record<string, Step["state"]>> = { done: "done", current: "now", stopped: "stopped" };

/** An end without success stands in the phase of the first step that leads to it, so that its line is short. */
function phaseOf(step: ServerStep, { steps, edges }: ServerGraph): string {
  const leadsHere = (from: ServerStep) => edges.some((e) => e.from === from.id && e.to === step.id);
  const source = step.kind === "end" && step.exception ? steps.find(leadsHere) : undefined;
  return (source ?? step).phase;
}

function toPhase({ name, state, from, to }: ServerGraph["phases"][number]): Phase {
  const phase = { id: name, title: name };
  switch (state) {
    case "done":
      return { ...phase, state: "done", note: `${narrowDay(to)}完成` };
    case "current":
      return { ...phase, state: "now", note: `${narrowDay(from)}起` };
    case "stopped":
      return { ...phase, note: `${narrowDay(to)}结束` };
    case "unneeded":
      return { ...phase, note: "无需办理" };
    case "unfinished":
      return { ...phase, note: "未完成" };
    default:
      return phase;
  }
}

/** Returns the day on which the forecast expects a step to be done. */
export function expectedDay(step: ServerStep, forecast?: Forecast): string | undefined {
  return forecast?.steps.find((s) => s.graph_step === step.id)?.to;
}

/** The steps that are still owed when their task ends unanswered, each with the stage that records it afterwards. */
const lateEntries: Partial<Record<string, string>> = { candidates_meeting: "late_meeting" };

/**
 * Says whether such a step has been recorded since its task ended. It returns undefined for any other step, and in a
 * version that lacks the later stage.
 */
export function describeMissedEntry(step: ServerStep, { tasks, stages }: CaseSteps): string | undefined {
  const lateEntry = lateEntries[step.id];
  if (!step.mark?.unneeded || !stages.some((s) => s.name === lateEntry)) {
    return undefined;
  }
  return tasks.some((t) => t.stage === lateEntry && t.answer === "submit") ? "已补登" : "未登记";
}

function noteOf(step: ServerStep, forecast?: Forecast): string | undefined {
  const { mark, count, who, when } = step;
  if (count) {
    return `${count.open} 件在办`;
  }
  switch (mark?.state) {
    case "done":
      return mark.by ?? narrowDay(mark.day);
    case "current":
      return mark.day ? `${plainDay(mark.day)}截止` : "进行中";
    case "stopped":
      return mark.unneeded ? "无需办理" : "未完成";
    default: {
      const day = expectedDay(step, forecast);
      return day ? `预计${narrowDay(day)}` : branchOf(step) ? who : (when ?? who);
    }
  }
}

function badgeOf({ mark, count, optional }: ServerStep): Step["badge"] {
  if (count?.late) {
    return { text: `${count.late} 件超期`, tone: "red" };
  }
  if (mark?.late) {
    return { text: "已超期", tone: "red" };
  }
  if (count && optional) {
    return { text: `${count.open} 件`, tone: "grey" };
  }
  const rounds = mark?.state === "ahead" ? 0 : (mark?.rounds ?? 0);
  return rounds > 1 ? { text: `第 ${rounds} 次`, tone: "grey" } : undefined;
}
