import { useQuery } from "@tanstack/react-query";
import { api, data, dataAs } from "../../api/client";
import { keys } from "../../api/keys";
import type { Draft, FormData, Procedure } from "../../api/types";
import { useToday } from "../../app/now";
import { fieldsToMark } from "../../lib/form";
import { checkReadable } from "../../lib/unread";
import { useDebounced } from "../../lib/useDebounced";

export function useDrafts() {
  return useQuery({ queryKey: keys.drafts, queryFn: () => dataAs<Draft[]>(api.GET("/api/v1/drafts")) });
}

/** Has the server check a form once the typing has stopped for a moment. The check stores nothing. */
export function useCheck({ kind, schema, ui }: Procedure, form: FormData, draft: string | undefined) {
  const now = JSON.stringify(form);
  const text = useDebounced(now, 600);
  const today = useToday();
  const query = useQuery({
    queryKey: ["check", kind, text, today],
    queryFn: async () => {
      const of: FormData = JSON.parse(text);
      const check = (readable: FormData) =>
        data(
          api.POST("/api/v1/procedures/{kind}/check", {
            params: { path: { kind } },
            body: { form: readable, mark: fieldsToMark(schema, ui, of), ...(draft ? { draft } : {}) },
          }),
        );
      return { ...(await checkReadable(of, schema, check)), of };
    },
    // The last result stays on screen while the next one loads.
    placeholderData: (old) => old,
    staleTime: 30_000,
    gcTime: 60_000,
  });
  /** Whether the result belongs to the form as it is now. */
  return { ...query, judged: text === now && query.isSuccess && !query.isPlaceholderData };
}
