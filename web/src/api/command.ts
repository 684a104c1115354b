import { api, data } from "./client";
import { ApiError } from "./errors";

/** The part of the server's response that is the same for an action on a case and for the filing of a new case. */
interface Sent {
  command: string;
  state: string;
}

const pollEvery = 1500;

/**
 * Polls a command until it is accepted, and throws if it is refused. After a 202 the command is stored and the server
 * retries it, so the console only polls its state.
 */
export async function awaitCommand<T extends Sent>(result: T, onPending?: () => void): Promise<T> {
  let state: string = result.state;
  if (state === "pending") {
    onPending?.();
  }
  while (state === "pending") {
    await new Promise((resolve) => setTimeout(resolve, pollEvery));
    const command = await data(api.GET("/api/v1/commands/{id}", { params: { path: { id: result.command } } }));
    if (command.state === "refused") {
      throw new ApiError(409, command.code ?? "", command.reason || "系统未受理该操作。");
    }
    state = command.state;
  }
  return result;
}
