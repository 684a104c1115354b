import { useQuery } from "@tanstack/react-query";
import { api, data, once } from "../../../api/client";
import { keys } from "../../../api/keys";
import type { Elector, Enrolment, Filter } from "../../../api/types";
import { useWriteOrStay } from "../../../api/useWrite";
import { checkForm, type Import, importForm } from "../../../components/ImportReport";
import type { Answers } from "../../../components/Questions";
import { printQueryOptions, usePages } from "../../../components/usePages";
import { useRead } from "../../../components/useRead";
import { compact } from "../../../lib/filters";

export function useElectorate(number: string) {
  return useRead(keys.electorate(number), () =>
    api.GET("/api/v1/elections/{number}/roll", { params: { path: { number } } }),
  );
}

type VoterFilter = Filter<"rollVoters">;

const votersOf = (number: string, filter: VoterFilter, after: string | undefined, limit: number) =>
  data(
    api.GET("/api/v1/elections/{number}/roll/voters", {
      params: { path: { number }, query: { ...filter, ...compact({ after }), limit } },
    }),
  );

export function useVoters(number: string, filter: VoterFilter) {
  return usePages(keys.electorate(number, "voters", filter), (after) => votersOf(number, filter, after, 50));
}

/** Loads all pages of the roll, or of one group, for printing. */
export function useWholeRoll(number: string, filter: VoterFilter) {
  return useQuery({
    ...printQueryOptions,
    queryKey: ["papers", "roll", number, filter],
    queryFn: async () => {
      const all: Elector[] = [];
      let after: string | undefined;
      do {
        const page = await votersOf(number, { ...filter, print: true }, after, 200);
        all.push(...page.items);
        after = page.next || undefined;
      } while (after);
      return all;
    },
  });
}

/** A mutation that invalidates the election and its roll. */
export function useRollWrite<V, T>(number: string, write: (v: V) => Promise<T>) {
  return useWriteOrStay(keys.election(number), write);
}

export function checkElectorate(number: string, file: File, answers: Answers, add: boolean, signal: AbortSignal) {
  const form = checkForm({ file, answers, add });
  return data(api.POST("/api/v1/elections/{number}/roll/check", { params: { path: { number } }, ...form, signal }));
}

export const importElectorate = (number: string, v: Import) =>
  data(
    api.POST("/api/v1/elections/{number}/roll", { params: { path: { number }, header: v.header }, ...importForm(v) }),
  );

export const takeOverRoll = (number: string) =>
  data(api.POST("/api/v1/elections/{number}/roll/former", { params: { path: { number }, header: once() } }));

export const correctElectorate = (
  number: string,
  body: { strike?: string[]; add?: Enrolment[]; restore?: string[]; admit?: string[]; why: string },
) =>
  data(api.POST("/api/v1/elections/{number}/roll/corrections", { params: { path: { number }, header: once() }, body }));

export const objectToRoll = (number: string, body: { who: string; voter?: string; text: string }) =>
  data(api.POST("/api/v1/elections/{number}/roll/objections", { params: { path: { number }, header: once() }, body }));

export const answerRollObjection = (number: string, id: string, body: { answer: string; upheld: boolean }) =>
  api.POST("/api/v1/elections/{number}/roll/objections/{id}/answer", {
    params: { path: { number, id }, header: once() },
    body,
  });
