import type { Board } from "../../api/types";

/** Completes a sentence on who does some work with whom the reader can ask, or with why a clerk may not do it. */
export function whoDoes({ poll, may }: Board, sentence: string): string {
  return may.barred ?? `${sentence}。如需经办，请联系${poll.host || "组织单位"}发起本次表决的负责人，指定您为经办人。`;
}
