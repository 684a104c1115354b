import { useRef } from "react";
import { newKey } from "../lib/ids";
import { idempotent } from "./client";
import { ApiError } from "./errors";

/** Whether the server has decided against a write. It may repeat that refusal for the same key, even after its cause has gone. */
function isRefusal(error: unknown): boolean {
  return error instanceof ApiError && [409, 422].includes(error.status) && error.code !== "idempotency.running";
}

/**
 * Provides the Idempotency-Key header for a write that the user may retry. The same content keeps its key until a
 * response arrives, so a retry after a network failure takes effect once. Changed content gets a new key.
 */
export function useIdempotencyKey() {
  const sent = useRef({ content: "", key: "" });
  const answered = () => {
    sent.current = { content: "", key: "" };
  };
  return {
    header: (content: unknown) => {
      const text = JSON.stringify(content);
      if (sent.current.content !== text) {
        sent.current = { content: text, key: newKey() };
      }
      return idempotent(sent.current.key);
    },
    answered,
    failed: (error: Error) => {
      if (isRefusal(error)) {
        answered();
      }
    },
  };
}

/** Returns a function that sends the writes of a batch. Each content keeps its key until the server refuses it. */
export function keyedSender() {
  const keys = new Map<string, string>();
  return async <T>(content: string, send: (header: ReturnType<typeof idempotent>) => Promise<T>): Promise<T> => {
    const key = keys.get(content) ?? newKey();
    keys.set(content, key);

    try {
      return await send(idempotent(key));
    } catch (error) {
      if (isRefusal(error)) {
        keys.delete(content);
      }
      throw error;
    }
  };
}
