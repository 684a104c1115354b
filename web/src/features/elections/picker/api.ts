import { queryOptions, useQuery } from "@tanstack/react-query";
import { api, data } from "../../../api/client";
import { keys } from "../../../api/keys";

/** How many terms one search takes. */
export const mostTerms = 500;

/** Whether the case has an imported roll that the user may read. Undefined until that is known. */
export function useSearchable(number: string | undefined): boolean | undefined {
  const { data: roll, isLoading } = useQuery({
    queryKey: keys.electorate(number ?? ""),
    enabled: Boolean(number),
    queryFn: () => data(api.GET("/api/v1/elections/{number}/roll", { params: { path: { number: number ?? "" } } })),
  });
  return isLoading ? undefined : Boolean(roll && roll.version > 0 && roll.may.people);
}

export const rollSearch = (number: string, terms: string[]) =>
  queryOptions({
    queryKey: keys.electorate(number, "search", terms),
    queryFn: () =>
      data(api.POST("/api/v1/elections/{number}/roll/search", { params: { path: { number } }, body: { terms } })),
    staleTime: 10_000,
    gcTime: 60_000,
  });

/** Searches the roll of a case; without a number or terms it asks nothing. */
export function useRollSearch(number: string | undefined, terms: string[]) {
  return useQuery({ ...rollSearch(number ?? "", terms), enabled: Boolean(number) && terms.length > 0 });
}

/** The lists of the case's record from which its form chooses. */
export function useChoices(number: string | undefined) {
  return useQuery({
    queryKey: keys.election(number ?? "", "choices"),
    enabled: Boolean(number),
    queryFn: () => data(api.GET("/api/v1/elections/{number}/choices", { params: { path: { number: number ?? "" } } })),
    staleTime: 0,
  });
}
