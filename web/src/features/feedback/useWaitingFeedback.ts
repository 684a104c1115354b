import { useQuery } from "@tanstack/react-query";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import { useMe } from "../../app/session";

/** Whether the user holds a post that answers complaints and suggestions, and how many wait. */
export function useWaitingFeedback(): { answers: boolean; waiting: number } {
  const answers = useMe().posts.some((p) => ["admin", "supervision", "auditor"].includes(p.role));
  const count = useQuery({
    queryKey: keys.feedback("count"),
    queryFn: () => data(api.GET("/api/v1/feedback/count")),
    enabled: answers,
  });
  return { answers, waiting: count.data?.waiting ?? 0 };
}
