import type { Incident, Proposal, Remedy, RemedyOrder, RemedyResult } from "../../api/types";
import { moment } from "../../lib/dates";
import { missingIn } from "../act/missing";

// Helpers for remedies, which are an operator's actions to unblock cases. An order is the request to apply one.

/** What an operator fills in. */
export type OrderInput = Omit<RemedyOrder, "remedy" | "version">;

/** The reasons that are filled in beforehand, for remedies that only tell somebody. */
export const defaultReasons: Partial<Record<Remedy["remedy"], string>> = {
  urge: "请尽快办理。",
  escalate: "该事项长期未办理，请予督促。",
};

/** Why a remedy cannot be used; undefined when it can. */
export function whyNot(remedy: Remedy): string | undefined {
  return remedy.allowed ? undefined : remedy.why_not || "当前无法执行该处置。";
}

/** Disables a retry after repair while the same one waits for a second person. Other remedies may be proposed for further cases. */
export function withoutProposed(
  remedies: Remedy[],
  incident: string,
  pending: Pick<Proposal, "incident" | "remedy">[],
): Remedy[] {
  const waits = (r: Remedy) =>
    r.remedy === "rewind" && pending.some((p) => p.incident === incident && p.remedy === r.remedy);
  return remedies.map((r) => (waits(r) ? { ...r, allowed: false, why_not: "已提交复核，待复核人同意。" } : r));
}

/** What is still missing in an order, as sentences; empty when it can be sent. */
export function missingInOrder(remedy: Remedy, order: OrderInput): string[] {
  const needs = { ...remedy.needs, opinion: true };
  const missing = missingIn({ needs }, { ...order, opinion: order.reason }, order.files?.length ?? 0).map(
    (m) => m.text,
  );
  return order.cases?.length === 0 ? ["请至少选择一件办件", ...missing] : missing;
}

/**
 * Classifies a result for display: the problem is fixed (good), that is not known yet (waiting), or it remains (left).
 */
export function outcomeTone(result: RemedyResult): "good" | "waiting" | "left" {
  if (result.mended) {
    return "good";
  }
  return result.pending || result.outcome === "waiting" || result.outcome === "unknown" ? "waiting" : "left";
}

/** Updates a remedy's result from the incident's current state, since the problem may have gone away afterwards. */
export function settled(
  result: RemedyResult,
  incident: Pick<Incident, "state" | "how" | "ended" | "quiet">,
): RemedyResult {
  const open = result.outcome === "waiting" || result.outcome === "unknown" || result.outcome === "stands";
  if (!open || incident.state !== "resolved") {
    return result;
  }
  if (incident.quiet) {
    return {
      ...result,
      outcome: "closed",
      until: undefined,
      text: `该卡点已于 ${moment(incident.ended)} 人工关闭。`,
    };
  }
  const text = `该卡点已于 ${moment(incident.ended)} 确认解决：${incident.how || "原因已消除"}。`;
  return { ...result, mended: true, outcome: "mended", until: undefined, text };
}
