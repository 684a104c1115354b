import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { Batch, BatchItem, BatchOrder, IncidentKind } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { useWrite } from "../../api/useWrite";
import { usePages } from "../../components/usePages";
import { compact } from "../../lib/filters";

/** How often the page asks again: of a batch that runs, and of one that somebody else may confirm, start or resume. */
const often = 1_500;
const seldom = 10_000;

export function useBatches() {
  return usePages(keys.batches, (after) =>
    data(api.GET("/api/v1/batches", { params: { query: { ...compact({ after }), limit: 50 } } })),
  );
}

export function useBatch(id: string) {
  return useQuery({
    queryKey: keys.batch(id),
    queryFn: () => data(api.GET("/api/v1/batches/{id}", { params: { path: { id } } })),
    refetchInterval: (query) => {
      const state = query.state.data?.state;
      return state === "running" ? often : state !== "done" && seldom;
    },
  });
}

/** The cases of a batch. They are asked for again when its numbers have changed. */
export function useBatchItems(batch: Batch, state?: BatchItem["state"]) {
  const client = useQueryClient();
  const { id } = batch;
  const sum = JSON.stringify(batch.counts);
  const last = useRef(sum);
  useEffect(() => {
    if (last.current !== sum) {
      last.current = sum;
      client.invalidateQueries({ queryKey: keys.batch(id, "items") });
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

/** What many cases may get at once: those of a kind of incident, or of any case. */
export function useBatchRemedies(kind?: IncidentKind) {
  return useQuery({
    queryKey: keys.batchRemedies(kind),
    queryFn: () => data(api.GET("/api/v1/batches/remedies", { params: { query: compact({ kind }) } })),
    staleTime: Number.POSITIVE_INFINITY,
  });
}

/** Chooses the cases and rehearses. */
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

type BatchAction = { what: "run" | "stop" | "resume" } | { what: "confirm"; reason: string };

/** What is done with a batch. It is refused when somebody else was first; the page then shows what they did. */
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
