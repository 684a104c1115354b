import type { Batch, BatchItem, BatchOrder, IncidentKind } from "../../api/types";
import { compact, oneOf } from "../../lib/filters";
import { kindIn } from "../ops/incidents";

// Labels and helpers for batches. A batch applies one operator action (a remedy) to many cases, after a dry run.

export const batchStates: Record<Batch["state"], [string, string]> = {
  draft: ["未开始", "yellow"],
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
  const words = itemStateNames.filter((s) => counts[s] > 0).map((s) => `${itemStates[s][0]} ${counts[s]} 件`);
  return [`共 ${counts.total} 件`, ...words].join("，");
}

export type Source = Pick<BatchOrder, "cases" | "incidents">;

const cardNames = ["yellow", "red"] as const;
const openStates = ["running", "executing"] as const;
const liveStates = ["open", "acknowledged", "assigned"] as const;

/** Reads from the URL the filter that selects a batch's cases. It filters cases, or incidents of one kind. */
export function sourceOf(search: URLSearchParams): Source {
  const text = (name: string) => search.get(name) ?? undefined;
  if (search.get("from") === "incidents") {
    const kind = kindIn(search);
    if (!kind) {
      return {};
    }
    return {
      incidents: {
        kind,
        ...compact({
          id: text("id"),
          state: oneOf(search.get("state"), liveStates),
          unit: text("unit"),
          assignee: text("assignee"),
          case: text("case"),
          stage: text("stage"),
          text: text("text"),
        }),
      },
    };
  }
  return {
    cases: compact({
      kind: text("kind"),
      state: oneOf(search.get("state"), openStates),
      card: oneOf(search.get("card"), cardNames),
      unit: text("unit"),
      stage: text("stage"),
      text: text("text"),
    }),
  };
}

/** The kind of incident whose remedies are offered; undefined: those of any case. */
export function kindOf(source: Source): IncidentKind | undefined {
  return source.incidents?.kind;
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
