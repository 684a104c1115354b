import { useQuery } from "@tanstack/react-query";
import { api, data, type idempotent } from "../../api/client";
import { keys } from "../../api/keys";
import type { CountInput } from "../../api/types";
import { useWriteOrStay } from "../../api/useWrite";
import { usePages } from "../../components/usePages";
import { useRead } from "../../components/useRead";
import { withBase } from "../../lib/base";
import { compact } from "../../lib/filters";

export function useElections(filter: { unit?: string }) {
  return usePages(keys.elections(filter), (after) =>
    data(api.GET("/api/v1/elections", { params: { query: { ...filter, ...compact({ after }), limit: 50 } } })),
  );
}

/** The URL of the xlsx export of all schedules and results. */
export function workbookLink(filter: { unit?: string }): string {
  return withBase(`/api/v1/elections.xlsx?${new URLSearchParams({ ...filter })}`);
}

/** The URL of the roster of both committees. */
export function rosterLink(filter: { unit?: string }): string {
  return withBase(`/api/v1/committees.xlsx?${new URLSearchParams({ ...filter })}`);
}

// The polling interval while count sheets are entered. They are not events of the case, so they cause no live update.
const askEvery = 10_000;

export function useElection(number: string) {
  return useQuery({
    queryKey: keys.election(number),
    queryFn: () => data(api.GET("/api/v1/elections/{number}", { params: { path: { number } } })),
    refetchInterval: (q) => (q.state.data?.may.enter ? askEvery : false),
  });
}

/** Previews the schedule for another election day. Nothing is stored. */
export function useTrial(number: string, day: string | undefined) {
  return useQuery({
    queryKey: keys.election(number, "trial", day ?? ""),
    enabled: Boolean(day),
    queryFn: () =>
      data(api.GET("/api/v1/elections/{number}/trial", { params: { path: { number }, query: { day: day ?? "" } } })),
  });
}

/** Loads the committees' ends of term, earliest first. */
export function useTerms(filter: { unit?: string }) {
  return useRead(keys.terms(filter), () => api.GET("/api/v1/terms", { params: { query: filter } }));
}

/** Loads statistics on the most recently elected committees. */
export function useCommittees(filter: { unit?: string }) {
  return useRead(keys.committees(filter), () => api.GET("/api/v1/committees", { params: { query: filter } }));
}

/** Loads the results and turnout of the latest elections, by street. */
export function useTotals(filter: { unit?: string }) {
  return useRead(keys.electionTotals(filter), () => api.GET("/api/v1/elections/totals", { params: { query: filter } }));
}

/** Loads the posts that do not yet follow the result of an election. */
export function useDuePosts(filter: { unit?: string }) {
  return useQuery({
    queryKey: keys.duePosts(filter),
    queryFn: () => data(api.GET("/api/v1/elections/posts", { params: { query: filter } })),
    staleTime: 0,
  });
}

/** Loads the elections of Party organisations, the latest change first. */
export function usePartyElections(filter: { unit?: string }) {
  const query = { ...filter, kind: "party", sort: "changed" as const };
  return usePages(keys.cases(query), (after) =>
    data(api.GET("/api/v1/cases", { params: { query: { ...query, ...compact({ after }), limit: 50 } } })),
  );
}

/** Submits one person's entry of a count sheet. */
export function useCount(number: string, ballot: number) {
  return useWriteOrStay(
    keys.election(number),
    ({ body, header }: { body: CountInput; header: ReturnType<typeof idempotent> }) =>
      data(
        api.POST("/api/v1/elections/{number}/ballots/{ballot}/sheets", {
          params: { path: { number, ballot }, header },
          body,
        }),
      ),
  );
}
