import { useInfiniteQuery, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { api, data, freeData, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { CaseDetail } from "../../api/types";
import { usePages } from "../../components/usePages";
import { compact } from "../../lib/filters";

export function useCase(number: string) {
  return useQuery({
    queryKey: keys.case(number),
    queryFn: () => freeData<CaseDetail>(api.GET("/api/v1/cases/{number}", { params: { path: { number } } })),
  });
}

/** Every day of a case that is planned from one. */
export function useDays(number: string) {
  return useQuery({
    queryKey: keys.case(number, "days"),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/days", { params: { path: { number } } })),
  });
}

/** What suppliers have handed in, once it is opened. */
export function useOffers(number: string, round = 0) {
  return useQuery({
    queryKey: keys.case(number, `offers:${round}`),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/offers", { params: { path: { number }, query: { round } } })),
  });
}

/** Every paper of a case in one list. */
export function useArchive(number: string) {
  return useQuery({
    queryKey: keys.case(number, "archive"),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/archive", { params: { path: { number } } })),
  });
}

/** What suppliers have written about a purchase. */
export function useLetters(number: string) {
  return useQuery({
    queryKey: keys.case(number, "letters"),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/letters", { params: { path: { number } } })),
  });
}

/** Makes a case of a letter. */
export function useRegister(number: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (letter: string) =>
      data(
        api.POST("/api/v1/cases/{number}/letters/{letter}", {
          params: { path: { number, letter }, header: once() },
          body: {},
        }),
      ),
    onSettled: () => client.invalidateQueries({ queryKey: keys.case(number) }),
  });
}

const limit = 200;

/** The whole record of a case: it is read to the end, page by page. */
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

/** One clock with its day-by-day ledger, which the page asks for only when it is opened. */
export function useLedger(number: string, clock: string, enabled: boolean) {
  return useQuery({
    queryKey: keys.case(number, `deadline:${clock}`),
    enabled,
    queryFn: () => data(api.GET("/api/v1/cases/{number}/deadlines/{clock}", { params: { path: { number, clock } } })),
  });
}

export function useVerification(number: string, enabled: boolean) {
  return useQuery({
    queryKey: keys.case(number, "verify"),
    enabled,
    queryFn: () => data(api.GET("/api/v1/cases/{number}/verify", { params: { path: { number } } })),
  });
}

/** What the engine knows of a case. Retries come and go without a word, so it is asked again now and then. */
export function useInside(number: string) {
  return useQuery({
    queryKey: keys.case(number, "inside"),
    refetchInterval: 15_000,
    queryFn: () => data(api.GET("/api/v1/cases/{number}/inside", { params: { path: { number } } })),
  });
}

/** Who was told what of a case, and what became of it. */
export function useDeliveries(number: string) {
  return usePages(keys.case(number, "deliveries"), (after) =>
    data(
      api.GET("/api/v1/cases/{number}/deliveries", {
        params: { path: { number }, query: { ...compact({ after }), limit: 30 } },
      }),
    ),
  );
}

/** Sends once more what was given up. */
export function useResend(number: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (id: string) =>
      api.POST("/api/v1/cases/{number}/deliveries/{id}/retry", { params: { path: { number, id }, header: once() } }),
    onSettled: () => client.invalidateQueries({ queryKey: keys.case(number, "deliveries") }),
  });
}
