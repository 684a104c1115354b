import { type QueryKey, type UseMutationOptions, useMutation, useQueryClient } from "@tanstack/react-query";
import { App } from "antd";
import { errorMessage } from "./errors";

/** A mutation that reloads the queries under a key afterwards, whether it succeeded or not. */
export function useWrite<T, V = void>(queryKey: QueryKey, write: (input: V) => Promise<T>) {
  const client = useQueryClient();
  return useMutation({ mutationFn: write, onSettled: () => client.invalidateQueries({ queryKey }) });
}

/** A mutation for a button that has no place for an alert: a refusal is shown as a message. */
export function useButtonMutation<T, V = void>(options: Omit<UseMutationOptions<T, Error, V>, "onError">) {
  const { message } = App.useApp();
  return useMutation({ ...options, onError: (error) => message.warning(errorMessage(error)) });
}

/** Like `useWrite`, for a button without a form: a refusal is shown as a message. */
export function useButtonWrite<T, V = void>(queryKey: QueryKey, write: (input: V) => Promise<T>) {
  const client = useQueryClient();
  return useButtonMutation({ mutationFn: write, onSettled: () => client.invalidateQueries({ queryKey }) });
}

/** Like `useWrite`, but nothing is read again after a refusal, so that the screen stays as it is. */
export function useWriteOrStay<T, V = void>(queryKey: QueryKey, write: (input: V) => Promise<T>) {
  const client = useQueryClient();
  return useMutation({ mutationFn: write, onSuccess: () => client.invalidateQueries({ queryKey }) });
}

/**
 * A mutation for settings that are saved at each click. Quick clicks are saved in their order, and the queries under a
 * key are reloaded in between, so that `write` finds the current revision in the cache.
 */
export function useQueuedWrite<T, V>(id: string, queryKey: QueryKey, write: (input: V) => Promise<T>) {
  const client = useQueryClient();
  return useMutation({
    mutationKey: [id],
    scope: { id },
    mutationFn: write,
    onSettled: async (_, error) => {
      // The clicks that wait behind a refused one are based on it, so they keep its revision.
      if (!error || client.isMutating({ mutationKey: [id] }) === 1) {
        await client.invalidateQueries({ queryKey });
      }
    },
  });
}
