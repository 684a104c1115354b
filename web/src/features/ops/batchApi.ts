import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { Batch, BatchItem, BatchOrder, IncidentKind } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { useWrite } from "../../api/useWrite";
import { usePages } from "../../components/usePages";
import { compact } from "../../lib/filters";

// Queries and mutations for batches. A batch applies one operator action (a remedy) to many cases, after a dry run.

/** The polling intervals, for a running batch and for one that somebody else may confirm, start or resume. */
const often = 500;
const seldom = 10_000;

export function useBatches() {
  return usePages(keys.batches, (after) =>
    data(api.GET("/api/v1/batches", { params: { query: { ...compact({ after }), limit: 50 } } })),
  );
}

export function useBatch(id = "") {
  return useQuery({
    enabled: id !== "",
    queryKey: keys.batch(id),
    queryFn: () => data(api.GET("/api/v1/batches/{id}", { params: { path: { id } } })),
    refetchInterval: (query) => {
      const state = query.state.data?.state;
      return state === "running" ? often : state !== "done" && seldom;
    },
  });
}

/** Loads the cases of a batch, and reloads them and the operators' table when its counts change. */
export function useBatchItems(batch: Batch, state?: BatchItem["state"]) {
  const client = useQueryClient();
  const { id } = batch;
  const sum = JSON.stringify(batch.counts);
  const last = useRef(sum);
  useEffect(() => {
    if (last.current !== sum) {
      last.current = sum;
      client.invalidateQueries({ queryKey: keys.batch(id, "items") });
      client.invalidateQueries({ queryKey: keys.incidents() });
    }
  }, [client, id, sum]);
  return usePages(keys.batch(id, "items", state ?? "all"), (after) =>
    data(
      api.GET("/api/v1/batches/{id}/items", {
        params: { path: { id }, query: { ...compact({ state, after }), limit: 100 } },
      }),
    ),
  );
}

/** Loads the remedies that a batch can apply: those for a kind of incident, or else those for any case. */
export function useBatchRemedies(kind: IncidentKind | undefined, enabled: boolean) {
  return useQuery({
    enabled,
    queryKey: keys.batchRemedies(kind),
    queryFn: () => data(api.GET("/api/v1/batches/remedies", { params: { query: compact({ kind }) } })),
    staleTime: Number.POSITIVE_INFINITY,
  });
}

/** Creates a batch, which selects its cases and does a dry run. */
export function useCreateBatch() {
  const client = useQueryClient();
  const { header, answered } = useIdempotencyKey();
  return useMutation({
    mutationFn: (body: BatchOrder) => data(api.POST("/api/v1/batches", { params: { header: header(body) }, body })),
    onSuccess: () => {
      answered();
      client.invalidateQueries({ queryKey: keys.batches });
    },
  });
}

/** Creates a batch and starts it without a preview. One that can do nothing stays a draft, whose items say why. */
export function useRunAtOnce() {
  const client = useQueryClient();
  const create = useCreateBatch();
  return useMutation({
    mutationFn: async (order: BatchOrder) => {
      const draft = await create.mutateAsync(order);
      const params = { path: { id: draft.id }, header: once() };
      const body = { version: draft.version };
      return draft.may.run ? data(api.POST("/api/v1/batches/{id}/run", { params, body })) : draft;
    },
    onSuccess: (batch) => client.setQueryData(keys.batch(batch.id), batch),
  });
}

type BatchAction = { what: "run" | "stop" | "resume" } | { what: "confirm"; reason: string };

/** Sends an action on a batch. If somebody else was first, it is refused and the page shows the new state. */
export function useBatchAction(batch: Batch) {
  const { id, version } = batch;
  return useWrite(keys.batches, (action: BatchAction) => {
    const params = { path: { id }, header: once() };
    switch (action.what) {
      case "run":
        return data(api.POST("/api/v1/batches/{id}/run", { params, body: { version } }));
      case "stop":
        return data(api.POST("/api/v1/batches/{id}/stop", { params, body: { version } }));
      case "resume":
        return data(api.POST("/api/v1/batches/{id}/resume", { params, body: { version } }));
      default:
        return data(api.POST("/api/v1/batches/{id}/confirm", { params, body: { version, reason: action.reason } }));
    }
  });
}
