import { type QueryKey, useInfiniteQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import type { Page } from "../api/types";

/** Query options for printouts: no refetching, because each request is audited. */
export const printQueryOptions = {
  staleTime: Number.POSITIVE_INFINITY,
  gcTime: 0,
  refetchOnWindowFocus: false,
  refetchOnReconnect: false,
};

/** Loads a list page by page with the server's cursor. */
export function usePages<T, Extra = unknown>(
  queryKey: QueryKey,
  read: (after: string | undefined) => Promise<Page<T> & Extra>,
  enabled = true,
  options: Partial<typeof printQueryOptions> = {},
) {
  const query = useInfiniteQuery({
    ...options,
    queryKey,
    enabled,
    initialPageParam: undefined as string | undefined,
    queryFn: ({ pageParam }) => read(pageParam),
    getNextPageParam: (last) => last.next || undefined,
  });
  const items = useMemo(() => query.data?.pages.flatMap((p) => p.items ?? []), [query.data]);
  const first = query.data?.pages[0];
  return { ...query, data: items, first, partial: first?.partial };
}

export type Pages<T> = ReturnType<typeof usePages<T>>;
