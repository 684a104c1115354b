import { useMutation, useQueryClient } from "@tanstack/react-query";
import { refresh } from "../app/live";
import { api, data } from "./client";
import { awaitCommand } from "./command";
import type { Schemas } from "./types";
import { useIdempotencyKey } from "./useIdempotencyKey";

/**
 * Sends a correction of values in a case, and waits until the server has accepted or refused it. Only those who have something to decide
 * are asked to confirm it.
 */
export function useCorrect(number: string) {
  const client = useQueryClient();
  const { header, answered, failed } = useIdempotencyKey();
  return useMutation({
    mutationFn: async (body: Schemas["CorrectionRequest"]) => {
      const params = { path: { number }, header: header(body) };
      return awaitCommand(await data(api.POST("/api/v1/cases/{number}/corrections", { params, body })));
    },
    onSuccess: answered,
    onError: failed,
    onSettled: () => refresh(client, [number]),
  });
}
