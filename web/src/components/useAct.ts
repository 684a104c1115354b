import { useMutation, useQueryClient } from "@tanstack/react-query";
import { App } from "antd";
import { api, data, type idempotent, once } from "../api/client";
import { awaitCommand } from "../api/command";
import { ApiError } from "../api/errors";
import type { ActionOffer } from "../api/types";
import { useIdempotencyKey } from "../api/useIdempotencyKey";
import { refresh } from "../app/live";

/** The day on which a step was taken, and why it is recorded later. */
export interface Happened {
  day: string;
  reason: string;
}

/** The user's input for an action on a case, with the API's field names. */
export interface ActInput {
  opinion?: string;
  files?: string[];
  target?: { unit: string; role?: string; user?: string };
  /** Names the receiver of a transfer as a clerk of the case. It is false if the receiver needs that, and it is declined. */
  name_clerk?: boolean;
  /** The people beside `target`, where an answer chooses several. */
  also_to?: { unit: string; user?: string }[];
  return_to?: string;
  mode?: "rerun" | "straight";
  ground?: string;
  removed?: string;
  notice?: string;
  days?: number;
  /** Sends the reminder (催办) to everybody who has not answered in the task's stage. */
  all?: boolean;
  /** The application as edited. */
  form?: Record<string, unknown>;
  /** Fields of the application that the applicant must change. */
  disputed?: string[];
  /** The case that this one is joined to. */
  join?: string;
  happened?: Happened;
  /** The assistant's answer that this one submits. */
  preparation?: { id: string; version: number };
  /** The state of the case that its row showed, if the answer is one of a batch. */
  seen?: number;
}

/**
 * Returns the name under which an irreversible action is proposed for a second person's approval. It is undefined for
 * an action that is sent directly.
 */
export function proposedRemedy({ action }: ActionOffer) {
  return action === "terminate" || action === "send_back" ? action : undefined;
}

/**
 * Sends an action on a case, and waits for its result. With `preparing`, the user is an assistant, and the answer is
 * handed to the task's holder to submit.
 */
export function useAct(number: string, preparing = false) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const { header, answered, failed } = useIdempotencyKey();

  return useMutation({
    mutationFn: async ({ offer, input }: { offer: ActionOffer; input: ActInput }) => {
      if (preparing) {
        const params = { path: { id: offer.task ?? "" }, header: once() };
        await api.PUT("/api/v1/tasks/{id}/preparation", { params, body: bodyOf(offer, input) as never });
        return undefined;
      }
      const remedy = proposedRemedy(offer);
      if (remedy) {
        const { opinion: reason = "", return_to, mode } = input;
        const body = { remedy, reason, task: offer.task, return_to, mode } as const;
        const params = { path: { number }, header: header(body) };
        await data(api.POST("/api/v1/cases/{number}/remedies", { params, body }));
        return undefined;
      }
      const key = "pending";
      try {
        return await sendAction(number, offer, input, header([offer.task, bodyOf(offer, input)]), () =>
          message.open({ key, type: "loading", content: "已收到，正在办理，请稍候…", duration: 0 }),
        );
      } finally {
        message.destroy(key);
      }
    },
    onSuccess: answered,
    onError: failed,
    onSettled: (_, error) => {
      // After a refusal the page may be behind what others did.
      if (!(error instanceof ApiError && error.unknown)) {
        refresh(client, [number]);
      }
    },
  });
}

/** Sends one action and waits for its end; `waiting` is called when that takes longer. */
export async function sendAction(
  number: string,
  offer: ActionOffer,
  input: ActInput,
  header: ReturnType<typeof idempotent>,
  waiting: () => void,
) {
  const body = bodyOf(offer, input) as never;
  const result = offer.task
    ? await data(api.POST("/api/v1/tasks/{id}/actions", { params: { path: { id: offer.task }, header }, body }))
    : await data(api.POST("/api/v1/cases/{number}/actions", { params: { path: { number }, header }, body }));
  return awaitCommand(result, waiting);
}

function bodyOf(offer: ActionOffer, input: ActInput) {
  return strip({ action: offer.action, answer: offer.answer, stage: offer.stage, ...input });
}

function strip(body: Record<string, unknown>): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(body).filter(([, v]) => v !== undefined && v !== "" && !(Array.isArray(v) && v.length === 0)),
  );
}
