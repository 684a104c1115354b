import { useQuery } from "@tanstack/react-query";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import { useWrite } from "../../api/useWrite";
import { usePages } from "../../components/usePages";
import { useRead } from "../../components/useRead";
import { compact } from "../../lib/filters";

/** Loads the list of all files of a case. */
export function useArchive(number: string) {
  return useRead(keys.case(number, "archive"), () =>
    api.GET("/api/v1/cases/{number}/archive", { params: { path: { number } } }),
  );
}

/** Has the server verify the hash chain of a case's event log. */
export function useVerification(number: string) {
  return useQuery({
    queryKey: keys.case(number, "verify"),
    refetchOnWindowFocus: false,
    gcTime: 0, // a result holds only for the events of its moment
    queryFn: () => data(api.GET("/api/v1/cases/{number}/verify", { params: { path: { number } } })),
  });
}

/** Loads the state of a case's Temporal workflow. It polls, because retries cause no live update. */
export function useCaseRuntime(number: string) {
  return useQuery({
    queryKey: keys.case(number, "inside"),
    refetchInterval: 15_000,
    queryFn: () => data(api.GET("/api/v1/cases/{number}/inside", { params: { path: { number } } })),
  });
}

/** Loads the notifications about a case, the newest first, with their delivery states. */
export function useDeliveries(number: string) {
  return usePages(keys.case(number, "deliveries"), (after) =>
    data(
      api.GET("/api/v1/cases/{number}/deliveries", {
        params: { path: { number }, query: { ...compact({ after }), newest: true, limit: 8 } },
      }),
    ),
  );
}

/** Resends a notification whose delivery was given up. */
export function useResend(number: string) {
  return useWrite(keys.case(number, "deliveries"), (id: string) =>
    api.POST("/api/v1/cases/{number}/deliveries/{id}/retry", { params: { path: { number, id }, header: once() } }),
  );
}
