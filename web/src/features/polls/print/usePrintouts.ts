import { type InfiniteData, useInfiniteQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { useParams, useSearchParams } from "react-router";
import { api, data } from "../../../api/client";
import type { Letters, PollHead, PrintSheets } from "../../../api/types";
import { printQueryOptions } from "../../../components/usePages";
import { compact } from "../../../lib/filters";

const limit = 100;

/** Reads the printout's filter from the URL: one building, or the voters without a ballot. */
export function usePrintFilter() {
  const { number = "" } = useParams();
  const [search] = useSearchParams();
  const building = search.get("building") ?? undefined;
  const silent = search.get("silent") === "true";
  return { number, filter: compact({ building, silent }) };
}

interface Papers<T> {
  poll: PollHead;
  items: T[];
  next?: string;
}

export type PrintoutPages<T> = ReturnType<typeof usePaperPages<T, Papers<T>>>;

/** Reads page by page. Letters hold personal codes, so that nothing is asked for twice or kept. */
function usePaperPages<T, P extends Papers<T>>(
  key: readonly unknown[],
  read: (after: string | undefined) => Promise<P>,
) {
  const query = useInfiniteQuery<P, Error, InfiniteData<P>, readonly unknown[], string | undefined>({
    queryKey: key,
    initialPageParam: undefined,
    queryFn: ({ pageParam }) => read(pageParam),
    getNextPageParam: (last) => last.next || undefined,
    ...printQueryOptions,
  });
  const papers = useMemo(() => {
    const first = query.data?.pages[0];
    return first && { poll: first.poll, items: query.data?.pages.flatMap((p) => p.items) ?? [] };
  }, [query.data]);
  return { ...query, data: papers };
}

export function useLetters() {
  const { number, filter } = usePrintFilter();
  return usePaperPages<Letters["items"][number], Letters>(["papers", "letters", number, filter], (after) =>
    data(
      api.POST("/api/v1/polls/{number}/letters", {
        params: { path: { number } },
        body: { limit, ...filter, ...compact({ after }) },
      }),
    ),
  );
}

export function usePrintSheets() {
  const { number, filter } = usePrintFilter();
  return usePaperPages<PrintSheets["items"][number], PrintSheets>(["papers", "sheets", number, filter], (after) =>
    data(
      api.GET("/api/v1/polls/{number}/sheets/print", {
        params: { path: { number }, query: { limit, ...filter, ...compact({ after }) } },
      }),
    ),
  );
}
