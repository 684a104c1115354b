import { queryOptions, useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { api, data, dataAs } from "../api/client";
import { keys } from "../api/keys";
import type { ActionOffer, CaseDetail } from "../api/types";

/** An answer that is refused only because its last day has passed can be chosen: its form then asks for the day on which it was taken. */
const asOffered = (action: ActionOffer) => (action.needs.earlier_only ? { ...action, allowed: true } : action);

/** The query of a case with its tasks, deadlines and actions. */
export function caseQuery(number: string) {
  return queryOptions({
    queryKey: keys.case(number),
    queryFn: async () => {
      const detail = await dataAs<CaseDetail>(api.GET("/api/v1/cases/{number}", { params: { path: { number } } }));
      return { ...detail, actions: detail.actions.map(asOffered) };
    },
  });
}

export function useCase(number: string) {
  return useQuery(caseQuery(number));
}

const limit = 200;

/** Loads all events of a case, page by page. */
export function useEvents(number: string) {
  const query = useInfiniteQuery({
    queryKey: keys.case(number, "events"),
    initialPageParam: 0,
    queryFn: ({ pageParam }) =>
      data(
        api.GET("/api/v1/cases/{number}/events", {
          params: { path: { number }, query: { after_seq: pageParam, limit } },
        }),
      ),
    getNextPageParam: (last) => (last.length < limit ? undefined : last.at(-1)?.seq),
  });
  const { hasNextPage, isFetchingNextPage, fetchNextPage, isError } = query;
  useEffect(() => {
    if (hasNextPage && !isFetchingNextPage && !isError) {
      void fetchNextPage();
    }
  }, [hasNextPage, isFetchingNextPage, fetchNextPage, isError]);
  const events = useMemo(() => query.data?.pages.flat(), [query.data]);
  return { ...query, data: events };
}
