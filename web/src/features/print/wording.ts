import type { CaseDetail } from "../../api/types";
import { isMany, isOpen, markOf, type StageAnswers } from "../../lib/answers";

/** Where a case stands, without the screen's advice and days left, which do not stay true on paper. */
export function standingText({ case: c, tasks }: Pick<CaseDetail, "case" | "tasks">): string {
  const state = c.state === "executing" && c.state_name === "执行中" ? "已批准，执行中" : c.state_name;
  const stages = [...new Set(tasks.filter(isOpen).map((t) => t.title))].join("、") || (c.closed_at ? "" : c.segment);
  return [state, c.suspended && "已挂起", stages && `当前环节：${stages}`].filter(Boolean).join("；");
}

/** Whether a stage's answers are summed up above the table: where they are many, or where a consulted unit objects or has conditions. */
export function isSummed(h: StageAnswers): boolean {
  return isMany(h) || h.tasks.some((t) => t.sign === "collect" && ["against", "unless"].includes(markOf(t)));
}
