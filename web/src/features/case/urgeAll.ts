import { errorMessage } from "../../api/errors";
import type { ActionOffer, CaseDetail } from "../../api/types";

type Detail = Pick<CaseDetail, "actions" | "tasks">;

interface Urged {
  /** The cases in which somebody was reminded. */
  done: number;
  /** For each of the others, why not. */
  refusals: string[];
}

/** Reminds everybody whom some cases are waiting for, with one request per stage. A refusal in one case does not stop the others. */
export async function urgeAll(
  numbers: string[],
  load: (number: string) => Promise<Detail>,
  send: (number: string, offer: ActionOffer) => Promise<unknown>,
): Promise<Urged> {
  const result: Urged = { done: 0, refusals: [] };
  for (const number of numbers) {
    try {
      const { actions, tasks } = await load(number);
      const stages = new Map(tasks.filter((t) => t.state === "open").map((t) => [t.id, t.stage]));
      const offers = actions.filter((o) => o.action === "urge" && stages.has(o.task ?? ""));
      const byStage = new Map(offers.filter((o) => o.allowed).map((o) => [stages.get(o.task ?? ""), o]));
      for (const offer of byStage.values()) {
        await send(number, offer);
      }
      if (byStage.size > 0) {
        result.done++;
      } else {
        result.refusals.push(offers[0]?.why_not ?? "暂无您可催办的待办。");
      }
    } catch (error) {
      result.refusals.push(errorMessage(error));
    }
  }
  return result;
}
