import { api, data, once } from "../../api/client";
import type { Choice } from "./DeadlineChanges";

/** Asks the server to recompute the deadlines of the chosen cases, and returns a message with the result. */
export async function recomputeDeadlines({ cases, reason }: Choice): Promise<string> {
  const got = await data(
    api.POST("/api/v1/calendars/redate", { params: { header: once() }, body: { cases, reason: reason.trim() } }),
  );
  const parts = [
    `${got.done} 件办件的期限已重算`,
    got.pending > 0 ? `${got.pending} 件稍后完成` : "",
    ...got.refused.map((r) => `${r.case} 未重算：${r.why.replace(/。$/, "")}`),
  ];
  return `${parts.filter(Boolean).join("；")}。`;
}
