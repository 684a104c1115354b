import { ApiError, errorMessage } from "../../api/errors";
import type { ActionOffer, CaseDetail, Task } from "../../api/types";
import { findAnswer, type Signature } from "./adjacent";

/** The two requests that give a signature, which is the user's approval of a following stage (see adjacent.ts). */
export interface Requests {
  readCase: () => Promise<CaseDetail>;
  send: (offer: ActionOffer) => Promise<unknown>;
}

/**
 * Sends the approvals in `plan` one by one, after the user has answered the task `first` in the case `seen`. It stops
 * at the first that is refused or differs from what the user was shown. It returns the titles of all answered stages,
 * and the reason if it stopped.
 */
export function signOnward(plan: Signature[], seen: CaseDetail, first: Task, requests: Requests) {
  return signInTurn(plan, first, async (s) => findAnswer(s, await requests.readCase(), seen, first), requests.send);
}

/**
 * Like signOnward, but for any case. `find` returns the answer to send for a signature, or the reason why there is
 * none.
 */
export async function signInTurn(
  plan: Signature[],
  first: Task,
  find: (s: Signature) => Promise<ActionOffer | string>,
  send: Requests["send"],
) {
  const signed = [first.title];
  for (const signature of plan) {
    try {
      const offer = await find(signature);
      if (typeof offer === "string") {
        return { signed, stopped: `「${signature.title}」未能一并办理：${offer}` };
      }
      await send(offer);
      signed.push(signature.title);
    } catch (error) {
      const isRefused = error instanceof ApiError && !error.unknown;
      const outcome = isRefused ? `未能一并办理：${errorMessage(error)}` : "办理结果尚未确认，请到工作台查看。";
      return { signed, stopped: `「${signature.title}」${outcome}` };
    }
  }
  return { signed };
}
