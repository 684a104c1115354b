import { skipToken, useQuery } from "@tanstack/react-query";

/** What is shown below the demo's clock: a hint from the entrance, or the outcome of the last jump. */
export type Note = { hint: string; english: string } | Jump;

export interface Jump {
  from: string;
  to: string;
  /** The position in the feed of events before the jump. */
  position: number;
}

/** The note is kept with the queries, so that any page can set it, and a change of user drops it. */
export const noteKey = ["demo-note"];

export function useNote() {
  return useQuery<Note | null>({ queryKey: noteKey, queryFn: skipToken }).data;
}
