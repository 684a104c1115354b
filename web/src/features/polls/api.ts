import { useQuery, useQueryClient } from "@tanstack/react-query";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { DoorResult, Filter, Schemas, SheetResult } from "../../api/types";
import { useQueuedWrite, useWriteOrStay } from "../../api/useWrite";
import { checkForm, type Import, importForm } from "../../components/ImportReport";
import type { Answers } from "../../components/Questions";
import { usePages } from "../../components/usePages";
import { useRead } from "../../components/useRead";
import { withBase } from "../../lib/base";
import { compact } from "../../lib/filters";

// The polling interval while a vote is open. Ballots are not events of the case, so they cause no live update.
const askEvery = 10_000;

export function useBoard(number: string) {
  return useQuery({
    queryKey: keys.poll(number, "board"),
    queryFn: () => data(api.GET("/api/v1/polls/{number}", { params: { path: { number } } })),
    refetchInterval: (q) => (q.state.data?.poll.state === "open" || q.state.data?.poll.entering ? askEvery : false),
  });
}

type PollFilter = Filter<"polls">;

export function usePolls(filter: PollFilter) {
  return usePages(keys.polls(filter), (after) =>
    data(api.GET("/api/v1/polls", { params: { query: { ...filter, ...compact({ after }), limit: 50 } } })),
  );
}

export function requestWorkbook(filter: PollFilter) {
  return api.GET("/api/v1/polls.xlsx", { params: { query: filter }, parseAs: "blob" });
}

export function requestChoiceTable(number: string) {
  return api.GET("/api/v1/polls/{number}/choices.xlsx", { params: { path: { number } }, parseAs: "blob" });
}

export function useRoll(number: string) {
  return useRead(keys.poll(number, "roll"), () =>
    api.GET("/api/v1/polls/{number}/roll", { params: { path: { number } } }),
  );
}

export function useRollLines(number: string, version: number) {
  return usePages(keys.poll(number, "lines", version), (after) =>
    data(
      api.GET("/api/v1/polls/{number}/roll/lines", {
        params: { path: { number }, query: { version, limit: 50, ...compact({ after }) } },
      }),
    ),
  );
}

type VoterFilter = Filter<"voters">;

export function useVoters(number: string, filter: VoterFilter) {
  return usePages(keys.poll(number, "voters", filter), (after) =>
    data(
      api.GET("/api/v1/polls/{number}/voters", {
        params: { path: { number }, query: { limit: 50, ...filter, ...compact({ after }) } },
      }),
    ),
  );
}

export function usePublicPoll(number: string) {
  return useRead(keys.poll(number, "public"), () =>
    api.GET("/api/v1/public/polls/{number}", { params: { path: { number } } }),
  );
}

export type SheetFilter = "once" | "different" | "aside" | "late";

export function useSheets(number: string, state: SheetFilter) {
  return usePages(keys.poll(number, "sheets", state), (after) =>
    data(
      api.GET("/api/v1/polls/{number}/sheets", {
        params: { path: { number }, query: { state, limit: 50, ...compact({ after }) } },
      }),
    ),
  );
}

export function useObjections(number: string, about: "roll" | "result") {
  return useRead(keys.poll(number, "objections", about), () =>
    api.GET("/api/v1/polls/{number}/objections", { params: { path: { number }, query: { about } } }),
  );
}

export function useBallotsOf(number: string, no: string | undefined) {
  return useQuery({
    queryKey: keys.poll(number, "ballots", no),
    enabled: Boolean(no),
    queryFn: () =>
      data(api.GET("/api/v1/polls/{number}/voters/{no}/ballots", { params: { path: { number, no: no ?? "" } } })),
  });
}

/** Dry-runs a roll import with the answers to the previous report's questions. Nothing is stored. */
export function checkRoll(number: string, file: File, answers: Answers, add: boolean, signal: AbortSignal) {
  const form = checkForm({ file, answers, add });
  return data(api.POST("/api/v1/polls/{number}/roll/check", { params: { path: { number } }, ...form, signal }));
}

export const importRoll = (number: string, v: Import) =>
  data(api.POST("/api/v1/polls/{number}/roll", { params: { path: { number }, header: v.header }, ...importForm(v) }));

export function templateUrl(counting: string): string {
  return withBase(`/api/v1/polls/roll-template?${new URLSearchParams({ counting, format: "xlsx" })}`);
}

type SheetEntry = Schemas["SheetInput"];

export function enterSheet(number: string, body: SheetEntry, header: ReturnType<typeof once>): Promise<SheetResult> {
  return data(api.POST("/api/v1/polls/{number}/sheets", { params: { path: { number }, header }, body }));
}

interface DoorEntry extends SheetEntry {
  /** Left out by the witness who confirms. */
  witness_user?: string;
}

export function enterDoor(number: string, body: DoorEntry, header: ReturnType<typeof once>): Promise<DoorResult> {
  return data(api.POST("/api/v1/polls/{number}/door", { params: { path: { number }, header }, body }));
}

export function useEntryView(number: string, channel: "door" | "paper") {
  const route = channel === "door" ? "/api/v1/polls/{number}/door" : "/api/v1/polls/{number}/paper";
  return useQuery({
    queryKey: keys.poll(number, channel),
    queryFn: () => data(api.GET(route, { params: { path: { number } } })),
    refetchInterval: askEvery,
  });
}

/** Replaces the people who may take ballots at the door, or those who may enter paper ballots. */
export function useNamePeople(board: Schemas["Board"], list: "canvassers" | "enterers") {
  const client = useQueryClient();
  const { number } = board.poll;
  return useQueuedWrite(list, keys.poll(number), (users: string[]) => {
    const loaded = client.getQueryData<Schemas["Board"]>(keys.poll(number, "board")) ?? board;
    const revision = list === "canvassers" ? loaded.canvassers_revision : loaded.enterers_revision;
    const request = { params: { path: { number } }, body: { users, revision } };
    return list === "canvassers"
      ? api.POST("/api/v1/polls/{number}/canvassers", request)
      : api.POST("/api/v1/polls/{number}/enterers", request);
  });
}

export const setAside = (number: string, body: Schemas["AsideInput"]) =>
  data(api.POST("/api/v1/polls/{number}/sheets/aside", { params: { path: { number }, header: once() }, body }));

export const statePaper = (number: string, ballots: number) =>
  api.POST("/api/v1/polls/{number}/sheets/received", {
    params: { path: { number }, header: once() },
    body: { ballots },
  });

export const chooseDays = (number: string, body: { first: string; last: string }) =>
  api.POST("/api/v1/polls/{number}/days", { params: { path: { number } }, body });

/** A mutation that invalidates the queries of a vote. */
export function usePollWrite<V, T>(number: string, write: (v: V) => Promise<T>) {
  return useWriteOrStay(keys.poll(number), write);
}

export const markSigned = (number: string, voter: string) =>
  api.POST("/api/v1/polls/{number}/signed", { params: { path: { number }, header: once() }, body: { voter } });

export const resume = (number: string, reason: string) =>
  api.POST("/api/v1/polls/{number}/resume", { params: { path: { number }, header: once() }, body: { reason } });

export const withholdAreas = (number: string) =>
  api.POST("/api/v1/polls/{number}/withhold-areas", { params: { path: { number } } });

export function useTextReminder(number: string) {
  return useRead(keys.poll(number, "text-reminder"), () =>
    api.GET("/api/v1/polls/{number}/text-reminder", { params: { path: { number } } }),
  );
}

export const sendTextReminder = (number: string) =>
  data(api.POST("/api/v1/polls/{number}/text-reminder", { params: { path: { number } } }));

export const object = (number: string, body: { about: "roll" | "result"; who: string; line?: string; text: string }) =>
  data(api.POST("/api/v1/polls/{number}/objections", { params: { path: { number }, header: once() }, body }));

export const answerObjection = (number: string, id: string, body: { answer: string; upheld: boolean }) =>
  api.POST("/api/v1/polls/{number}/objections/{id}/answer", {
    params: { path: { number, id }, header: once() },
    body,
  });

type CertifiedResult = Schemas["CertifiedInput"];

export const certify = (number: string, body: CertifiedResult) =>
  api.POST("/api/v1/polls/{number}/certified", { params: { path: { number }, header: once() }, body });
