import type { Question } from "../api/types";
import type { Answers } from "./Questions";

/** The assumptions that a page shows: all but those that tell the user nothing and that she has not changed. */
export function shownAssumptions(assumed: Question[], answers: Answers): Question[] {
  return assumed.filter((q) => q.display !== "none" || q.id in answers);
}
