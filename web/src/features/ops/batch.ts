import type { Batch, BatchItem, BatchOrder } from "../../api/types";

// Labels and helpers for batches. A batch applies one operator action (a remedy) to many cases, after a dry run.

export const batchStates: Record<Batch["state"], [string, string]> = {
  draft: ["预览", "yellow"],
  running: ["执行中", "accent"],
  stopped: ["已停止", "yellow"],
  done: ["执行完毕", "grey"],
};

export const itemStates: Record<BatchItem["state"], [string, string]> = {
  planned: ["拟处置", "accent"],
  sent: ["待返回结果", "yellow"],
  done: ["已办", "accent"],
  skipped: ["跳过", "grey"],
  failed: ["失败", "red"],
};

export const itemStateNames = Object.keys(itemStates) as BatchItem["state"][];

type Counts = Batch["counts"];

/** Returns the percentage of a batch's cases that are neither planned nor awaiting a result. */
export function progress(counts: Counts): number {
  const left = counts.planned + counts.sent;
  const all = counts.total;
  return all === 0 ? 0 : Math.floor((100 * (all - left)) / all);
}

/** Formats the number of cases in each state, leaving out zeros. */
export function formatCounts(counts: Counts): string {
  const words = itemStateNames.filter((s) => counts[s] > 0).map((s) => `${itemStates[s][0]} ${counts[s]} 项`);
  return [`共 ${counts.total} 项`, ...words].join("，");
}

export type Source = Pick<BatchOrder, "rows" | "cases" | "incidents">;

/** For each filter of the list of cases, whether a batch can select by a value of it. */
const selectable: Record<string, (value: string) => boolean> = {
  kind: () => true,
  state: (value) => value === "running" || value === "executing",
  card: (value) => value === "yellow" || value === "red",
  unit: () => true,
  text: () => true,
};

/** Returns the selection of the open cases that a list's filter finds, or undefined if a batch cannot select so. */
export function casesOf(filter: object): Source["cases"] {
  const given = Object.entries(filter).filter(
    ([name, value]) => value && name !== "sort" && `${name}=${value}` !== "open=true",
  );
  const isKnown = given.every(([name, value]) => typeof value === "string" && selectable[name]?.(value));
  return isKnown ? Object.fromEntries(given) : undefined;
}

/** Returns the part of a selection of cases that stands at a stage, or all of it if no stage is chosen. */
export function narrowToStage(source?: Source, stage?: string): Source | undefined {
  return stage ? { ...source, cases: { ...source?.cases, stage } } : source;
}

/** What happened to a batch, as its history says it. */
export const historyLabels: Record<string, string> = {
  made: "选定",
  confirmed: "复核同意",
  run: "开始执行",
  stopped: "停止",
  resumed: "继续执行",
  done: "执行完毕",
};
