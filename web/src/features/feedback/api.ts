import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { components } from "../../api/schema";
import { usePages } from "../../components/usePages";

export type Feedback = components["schemas"]["FeedbackView"];
export type FeedbackInput = components["schemas"]["FeedbackInput"];
export type Tab = "own" | "waiting" | "answered";

export const kindNames: Record<Feedback["kind"], string> = { complaint: "投诉", suggestion: "建议" };
export const deskNames: Record<Feedback["desk"], string> = { admin: "系统管理员", oversight: "督查、审计" };
export const maxText = 2000;

export function useFeedback(tab: Tab) {
  return usePages<Feedback>(keys.feedback(tab), (after) =>
    tab === "own"
      ? data(api.GET("/api/v1/me/feedback", { params: { query: { after } } }))
      : data(api.GET("/api/v1/feedback", { params: { query: { state: tab, after } } })),
  );
}
