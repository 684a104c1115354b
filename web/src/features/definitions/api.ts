import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import { saveBlob } from "../../lib/files";
import { useDebounced } from "../../lib/useDebounced";
import type { Definition, ProofRequest } from "./types";

export function useDefinitions() {
  return useQuery({
    queryKey: keys.definitions,
    queryFn: () => data(api.GET("/api/v1/definitions")),
    staleTime: 0,
  });
}

/** The list with the warnings about the versions in force. It comes apart from the list, because the first check may take seconds. */
export function useDefinitionDoubts() {
  return useQuery({
    queryKey: [...keys.definitions, "doubts"],
    queryFn: () => data(api.GET("/api/v1/definitions", { params: { query: { doubts: true } } })),
    staleTime: 0,
  });
}

export const fetchDefinition = (kind: string) =>
  data(api.GET("/api/v1/definitions/{kind}", { params: { path: { kind } } }));

/** Loads a definition. It is not cached after the page closes, so that the editor never starts with an old draft. */
export function useDefinition(kind: string) {
  return useQuery({ queryKey: keys.definition(kind), queryFn: () => fetchDefinition(kind), gcTime: 0 });
}

/**
 * Has the server check and simulate a draft, or only draw its flow chart, once the typing has stopped. The list of
 * changes depends on the published version.
 */
export function useDryRun(kind: string, definition: Definition, asked: Omit<ProofRequest, "definition">, version = 0) {
  const now = JSON.stringify(definition);
  const text = useDebounced(now, 300);
  const query = useQuery({
    queryKey: keys.definitionProof(kind, version, text, asked),
    queryFn: ({ signal }) =>
      data(
        api.POST("/api/v1/definitions/{kind}/proof", {
          params: { path: { kind } },
          body: { definition: JSON.parse(text) as Definition, ...asked },
          signal,
        }),
      ),
    placeholderData: keepPreviousData,
    gcTime: 30_000,
  });
  return {
    proof: query.data,
    error: query.error,
    retry: query.refetch,
    /** Whether the result belongs to the draft as it is now. */
    current: text === now && query.isSuccess && !query.isPlaceholderData,
  };
}

export type DryRunQuery = ReturnType<typeof useDryRun>;

const at = (kind: string, header = once()) => ({ path: { kind }, header });

export const create = (body: { template?: string; bytes?: string }, header: ReturnType<typeof once>) =>
  data(api.POST("/api/v1/definitions", { params: { header }, body }));

export const save = (
  kind: string,
  body: { revision: number; definition?: Definition; bytes?: string },
  header?: ReturnType<typeof once>,
) => data(api.PUT("/api/v1/definitions/{kind}", { params: at(kind, header), body }));

export const rehearse = (kind: string, revision: number) =>
  data(api.POST("/api/v1/definitions/{kind}/rehearsal", { params: { path: { kind } }, body: { revision } }));

export const publish = (kind: string, revision: number) =>
  data(api.POST("/api/v1/definitions/{kind}/versions", { params: at(kind), body: { revision } }));

export const review = (kind: string, body: { revision: number; agree: boolean; reason?: string }) =>
  data(api.POST("/api/v1/definitions/{kind}/review", { params: at(kind), body }));

export const retire = (kind: string, revision: number, retired: boolean) =>
  data(api.PUT("/api/v1/definitions/{kind}/retirement", { params: at(kind), body: { revision, retired } }));

export const discard = (kind: string, revision: number) =>
  api.POST("/api/v1/definitions/{kind}/discard", { params: at(kind), body: { revision } });

/** Without a version: the draft, or else the version in force. */
export async function download(kind: string, name: string, version?: number) {
  const params = { path: { kind }, query: { version } };
  const file = await data(api.GET("/api/v1/definitions/{kind}/file", { params, parseAs: "blob" }));
  saveBlob(`${name}${version ? `-第${version}版` : ""}.yaml`, file);
}
