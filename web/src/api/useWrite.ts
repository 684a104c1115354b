import { type QueryKey, useMutation, useQueryClient } from "@tanstack/react-query";
import { App } from "antd";
import { errorMessage } from "./errors";

/** A write after which the queries below a key are read again, whether it succeeded or not. */
export function useWrite<T, V = void>(
  queryKey: QueryKey,
  write: (input: V) => Promise<T>,
  onError?: (e: Error) => void,
) {
  const client = useQueryClient();
  return useMutation({ mutationFn: write, onError, onSettled: () => client.invalidateQueries({ queryKey }) });
}

/** Like `useWrite`, for a button without a form: a refusal is shown as a message. */
export function useButtonWrite<T, V = void>(queryKey: QueryKey, write: (input: V) => Promise<T>) {
  const { message } = App.useApp();
  return useWrite(queryKey, write, (error) => message.warning(errorMessage(error)));
}

/** Like `useWrite`, but nothing is read again after a refusal, so that the screen stays as it is. */
export function useWriteOrStay<T, V = void>(queryKey: QueryKey, write: (input: V) => Promise<T>) {
  const client = useQueryClient();
  return useMutation({ mutationFn: write, onSuccess: () => client.invalidateQueries({ queryKey }) });
}
