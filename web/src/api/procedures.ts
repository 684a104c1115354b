import { useQuery } from "@tanstack/react-query";
import { api, data, dataAs } from "./client";
import { keys } from "./keys";
import type { Procedure } from "./types";

export function useProcedures() {
  return useQuery({
    queryKey: keys.procedures,
    queryFn: () => data(api.GET("/api/v1/procedures")),
    // An assistant opens the same form as whoever files it.
    select: (cards) => cards.map((c) => (c.may_prepare ? { ...c, may_start: true, start: "代拟" } : c)),
    staleTime: 60_000,
  });
}

export function useProcedure(kind: string, enabled = true) {
  return useQuery({
    queryKey: keys.procedure(kind),
    enabled,
    queryFn: () => dataAs<Procedure>(api.GET("/api/v1/procedures/{kind}", { params: { path: { kind } } })),
    staleTime: 60_000,
  });
}
