import { keepPreviousData, queryOptions, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { api, data } from "../../api/client";
import { awaitCommand } from "../../api/command";
import { keys } from "../../api/keys";
import type { FormData, Schemas } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { refresh } from "../../app/live";
import type { FieldSchema } from "../../lib/form";
import { checkReadable } from "../../lib/unread";
import { useDebounced } from "../../lib/useDebounced";

export type CorrectableField = Schemas["CorrectableField"];
export type CorrectableOpinion = Schemas["CorrectableOpinion"];
export type RightOpinion = Schemas["RightOpinion"];
export type CorrectionsView = Schemas["CorrectionsView"];
export type Preview = Schemas["CorrectionPreview"];

/** The right values and opinions of a correction. */
export interface Draft {
  values: FormData;
  opinions: RightOpinion[];
}

function correctionsQuery(number: string) {
  return queryOptions({
    queryKey: keys.case(number, "corrections"),
    queryFn: () => data(api.GET("/api/v1/cases/{number}/corrections", { params: { path: { number } } })),
  });
}

/** Loads the fields of a case that can be corrected, and its pending correction. */
export function useCorrections(number: string, enabled = true) {
  return useQuery({ ...correctionsQuery(number), enabled });
}

/** The query of what would follow from a correction. `draft` is the JSON text of a Draft. */
export function previewQuery(number: string, schema: FieldSchema, draft: string) {
  const { values, opinions }: Draft = JSON.parse(draft);
  const ask = (readable: FormData) =>
    data(
      api.POST("/api/v1/cases/{number}/corrections/preview", {
        params: { path: { number } },
        body: { values: readable, opinions },
      }),
    );
  return queryOptions({
    queryKey: [...keys.case(number, "correction-preview"), draft],
    queryFn: async (): Promise<Preview> => {
      const preview = await checkReadable(values, schema, ask);
      const unread = preview.findings.filter((f) => f.code === "input.unread");
      return unread.length > 0 ? { ...preview, ok: false, findings: unread } : preview;
    },
    staleTime: 10_000,
    gcTime: 60_000,
  });
}

/** Loads the paths in the fields `mark` that a correction may not empty. `values` has those fields too, changed or not. */
export function useRequiredPaths(number: string, schema: FieldSchema, values: FormData, mark: string[]) {
  const text = useDebounced(JSON.stringify(values), 600);
  const ask = (readable: FormData) =>
    data(
      api.POST("/api/v1/cases/{number}/corrections/preview", {
        params: { path: { number } },
        body: { values: readable, mark },
      }),
    );
  const query = useQuery({
    queryKey: ["correction-marks", number, mark, text],
    queryFn: () => checkReadable(JSON.parse(text), schema, ask),
    enabled: mark.length > 0 && text === JSON.stringify(values),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  return query.data?.marks?.required;
}

/** Withdraws the correction that waits for its confirmation. */
export function useWithdrawal(number: string) {
  const client = useQueryClient();
  const { header, answered } = useIdempotencyKey();
  return useMutation({
    mutationFn: async (proposal: number) => {
      const params = { path: { number }, header: header(proposal) };
      return awaitCommand(await data(api.POST("/api/v1/cases/{number}/corrections/withdraw", { params })));
    },
    onSuccess: answered,
    onSettled: () => refresh(client, [number]),
  });
}

/** Whether the correction that the event `proposal` has proposed is loaded, so that it can be confirmed. */
export function useIsProposalLoaded(number: string, proposal: number | undefined) {
  const query = useQuery({ ...correctionsQuery(number), enabled: proposal !== undefined });
  return proposal !== undefined && query.data?.pending?.seq === proposal;
}
