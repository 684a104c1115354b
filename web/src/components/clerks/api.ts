import { useQuery, useQueryClient } from "@tanstack/react-query";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import { useButtonMutation } from "../../api/useWrite";
import { refresh } from "../../app/live";
import { useRead } from "../useRead";

/** Loads the colleagues who are or were named for a case's clerical work, and those whom the user may name. */
export function useClerks(number: string) {
  return useRead(keys.case(number, "clerks"), () =>
    api.GET("/api/v1/cases/{number}/clerks", { params: { path: { number } } }),
  );
}

/** Replaces the clerks of a case. Their tasks and duties change with them. */
export function useNameClerks(number: string, revision?: number) {
  const client = useQueryClient();
  return useButtonMutation({
    mutationFn: (users: string[]) => {
      const body = { users, revision };
      return data(api.POST("/api/v1/cases/{number}/clerks", { params: { path: { number }, header: once() }, body }));
    },
    onSuccess: (view) => client.setQueryData(keys.case(number, "clerks"), view),
    onSettled: () => refresh(client, [number]),
  });
}

/** Returns the login of the colleague from whose draft (代拟) a case was filed. Nothing is loaded unless `enabled`. */
export function useDrafter(number: string, enabled: boolean): string | undefined {
  const first = useQuery({
    queryKey: keys.case(number, "first event"),
    queryFn: () =>
      data(
        api.GET("/api/v1/cases/{number}/events", { params: { path: { number }, query: { after_seq: 0, limit: 1 } } }),
      ),
    enabled,
  });
  return first.data?.[0]?.actor.preparer;
}
