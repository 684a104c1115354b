import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { Filter } from "../../api/types";
import { withBase } from "../../lib/base";

export type ReportFilter = Filter<"performance"> & { from: string; to: string };

export function usePerformance(filter: ReportFilter) {
  return useQuery({
    queryKey: keys.performance(filter),
    queryFn: () => data(api.GET("/api/v1/reports/performance", { params: { query: { ...filter } } })),
    placeholderData: keepPreviousData,
  });
}

/** The URL of the report as a workbook. */
export function workbookLink(filter: ReportFilter): string {
  return withBase(`/api/v1/reports/performance.xlsx?${new URLSearchParams({ ...filter })}`);
}
