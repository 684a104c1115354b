import { queryOptions, useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { api, data, dataAs } from "../api/client";
import { keys } from "../api/keys";
import type { ActionOffer, CaseDetail } from "../api/types";

/**
 * Allows an answer that is refused only because its last day has passed. Its form then asks for the earlier day on
 * which the step was really taken.
 */
const asOffered = (action: ActionOffer) => (action.needs.earlier_only ? { ...action, allowed: true } : action);

/**
 * Reads a case. Unless `current` is false, a long case comes `abridged`, without the records that were superseded when
 * stages were repeated.
 */
export function readCase(number: string, current = true): Promise<CaseDetail> {
  const query = current ? { current } : {};
  return dataAs<CaseDetail>(api.GET("/api/v1/cases/{number}", { params: { path: { number }, query } }));
}

/** The query of a case with its tasks, deadlines and actions. */
export function caseQuery(number: string, current = true) {
  return queryOptions({
    queryKey: keys.case(number, current ? undefined : "whole"),
    queryFn: async () => {
      const detail = await readCase(number, current);
      return { ...detail, actions: detail.actions.map(asOffered) };
    },
  });
}

export function useCase(number: string, current = true) {
  return useQuery(caseQuery(number, current));
}

const limit = 200;

/** Loads the events of a case, page by page. Of an abridged case it loads the last two pages, and further back to the event `since`. */
export function useEvents({ case: { number, seq }, abridged }: CaseDetail, since = seq) {
  const firstPage = Math.floor(Math.min(seq - limit, since - 1) / limit);
  const after = abridged ? Math.max(0, firstPage) * limit : 0;
  const query = useInfiniteQuery({
    queryKey: [...keys.case(number, "events"), after],
    initialPageParam: after,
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
