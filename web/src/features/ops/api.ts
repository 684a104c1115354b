import { keepPreviousData, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { api, data, once } from "../../api/client";
import { ApiError } from "../../api/errors";
import { keys } from "../../api/keys";
import { fetchAllPages } from "../../api/pages";
import type { Incident, Remedy, RemedyOrder } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { useWrite, useWriteOrStay } from "../../api/useWrite";
import { useMe } from "../../app/session";
import { usePages } from "../../components/usePages";
import { useRead } from "../../components/useRead";
import { compact } from "../../lib/filters";
import { newKey } from "../../lib/ids";
import type { OrderInput } from "./remedies";
import type { MonitorFilter } from "./rows";

/** Loads the table. Reminders and answers change it without an incident changing, so it is also read regularly. */
export function useMonitor(filter: MonitorFilter) {
  return useQuery({
    queryKey: keys.incidents(filter),
    queryFn: () => data(api.GET("/api/v1/ops/rows", { params: { query: filter } })),
    placeholderData: keepPreviousData,
    refetchInterval: 30_000,
  });
}

export function useRuns() {
  return useQuery({
    queryKey: keys.incidentRuns,
    queryFn: () => data(api.GET("/api/v1/incidents/runs")),
    refetchInterval: 15_000,
  });
}

/** Loads the current health of the server processes, the database and Temporal. */
export function useSystemHealth(refetchInterval = 15_000) {
  return useQuery({
    queryKey: keys.systemHealth,
    queryFn: () => data(api.GET("/api/v1/ops/health")),
    refetchInterval,
  });
}

const read = (id: string, after?: string) =>
  data(
    api.GET("/api/v1/incidents/{id}", {
      params: { path: { id }, query: { ...compact({ after }), limit: 50 } },
    }),
  );

export function useIncident(id: string) {
  return useQuery({ queryKey: keys.incident(id), queryFn: () => read(id) });
}

/** All cases of an incident, page by page. */
export function useAffected(id: string) {
  return usePages(keys.incident(id, "cases"), async (after) => (await read(id, after)).cases);
}

/** Whether the user is an operator, who may act on incidents. Other users can only read. */
export function useOperates(): boolean {
  return useMe().may.operate;
}

export function useSweep() {
  return useWrite(keys.incidents(), () => data(api.POST("/api/v1/incidents/sweep", { params: { header: once() } })));
}

export type IncidentAction =
  { what: "acknowledge" | "comment" | "resolve"; text: string } | { what: "assign"; user: string; text: string };

/**
 * Sends an action on an incident itself. If somebody else was first, it is refused and the page shows the new state.
 */
export function useIncidentAction(incident: Incident) {
  return useWrite(keys.incidents(), (action: IncidentAction) => {
    const params = { path: { id: incident.id }, header: once() };
    const { version } = incident;
    switch (action.what) {
      case "acknowledge":
        return api.POST("/api/v1/incidents/{id}/acknowledge", {
          params,
          body: { version, ...compact({ text: action.text }) },
        });
      case "assign":
        return api.POST("/api/v1/incidents/{id}/assign", {
          params,
          body: { version, user: action.user, ...compact({ text: action.text }) },
        });
      case "comment":
        return api.POST("/api/v1/incidents/{id}/comment", { params, body: { version, text: action.text } });
      default:
        return api.POST("/api/v1/incidents/{id}/resolve", { params, body: { version, text: action.text } });
    }
  });
}

/** Orders a remedy. */
export function useRemedy(incident: Incident) {
  const client = useQueryClient();
  const { header, answered } = useIdempotencyKey();
  return useMutation({
    mutationFn: ({ remedy, order }: { remedy: Remedy; order: OrderInput }) => {
      const body: RemedyOrder = { remedy: remedy.remedy as RemedyOrder["remedy"], version: incident.version, ...order };
      return data(
        api.POST("/api/v1/incidents/{id}/remedies", {
          params: { path: { id: incident.id }, header: header(body) },
          body,
        }),
      );
    },
    onSuccess: answered,
    onSettled: (_, error) => {
      if (!(error instanceof ApiError && error.unknown)) {
        client.invalidateQueries({ queryKey: keys.incidents() });
        client.invalidateQueries({ queryKey: ["case"] });
      }
    },
  });
}

/** Remedies that wait for a second person. */
export function useProposals() {
  return useQuery({
    queryKey: keys.remedies,
    queryFn: () =>
      fetchAllPages(
        (page) => data(api.GET("/api/v1/remedies", { params: { query: { state: "pending", ...page } } })),
        (p) => p.id,
      ),
  });
}

export function useDecide(id: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: async ({ yes, reason }: { yes: boolean; reason: string }) => {
      const params = { path: { id }, header: once() };
      if (yes) {
        return data(api.POST("/api/v1/remedies/{id}/confirm", { params, body: { reason } }));
      }
      await api.POST("/api/v1/remedies/{id}/decline", { params, body: { reason } });
      return undefined;
    },
    onSettled: () => {
      client.invalidateQueries({ queryKey: keys.incidents() });
      client.invalidateQueries({ queryKey: ["case"] });
    },
  });
}

/** The page under which the views of 运行监控 are kept. */
const page = "ops";

export function useViews() {
  return useRead(keys.views(page), () => api.GET("/api/v1/views", { params: { query: { page } } }));
}

export function useView(id: string) {
  return useRead(keys.view(id), () => api.GET("/api/v1/views/{id}", { params: { path: { id } } }));
}

export function useSaveView() {
  return useWriteOrStay(keys.views(page), ({ name, query }: { name: string; query: string }) =>
    data(
      api.PUT("/api/v1/views/{id}", {
        params: { path: { id: newKey() }, header: once() },
        body: { page, name, query },
      }),
    ),
  );
}

export function useDeleteView() {
  return useWriteOrStay(keys.views(page), (id: string) =>
    api.DELETE("/api/v1/views/{id}", { params: { path: { id }, header: once() } }),
  );
}
