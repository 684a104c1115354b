import { useQuery } from "@tanstack/react-query";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";

/**
 * Loads the flow chart of a case, with its state at each step. While disabled, it uses another key to get no cached
 * data.
 */
export function useCaseGraph(number: string, enabled = true) {
  return useQuery({
    queryKey: keys.case(number, enabled ? "graph" : "no graph"),
    enabled,
    queryFn: () => data(api.GET("/api/v1/cases/{number}/graph", { params: { path: { number } } })),
  });
}

/** Loads the forecast without assumptions. The flow chart works without it. It too has no data while disabled. */
export function useForecast(number: string, enabled: boolean) {
  return useQuery({
    queryKey: [...keys.case(number, enabled ? "forecast" : "no forecast"), []],
    enabled,
    retry: false,
    queryFn: () =>
      data(api.POST("/api/v1/cases/{number}/forecast", { params: { path: { number } }, body: { assumed: [] } })),
  });
}

/** Loads the schedule of a case whose dates are planned from one key date. */
export function useDays(number: string) {
  return useQuery({
    queryKey: keys.case(number, "days"),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/days", { params: { path: { number } } })),
  });
}

/** Loads the day-by-day calculation (ledger) of one deadline. The page asks for it only when it is expanded. */
export function useLedger(number: string, clock: string, enabled: boolean) {
  return useQuery({
    queryKey: keys.case(number, `deadline:${clock}`),
    enabled,
    queryFn: () => data(api.GET("/api/v1/cases/{number}/deadlines/{clock}", { params: { path: { number, clock } } })),
  });
}
