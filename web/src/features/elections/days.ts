import type { Contest, ElectionBoard, Seat } from "../../api/types";
import { percentFloor } from "../../lib/votes";

/** Formats the days left until election day. */
export function countdown(left: number): string {
  if (left > 0) {
    return `还有 ${left} 天`;
  }
  return left === 0 ? "今天投票" : `已过 ${-left} 天`;
}

/** Formats a percentage, rounded down so that a missed threshold never looks reached: 49.97%. Empty if the total is zero. */
export function share(part: number, whole: number): string {
  return whole > 0 ? percentFloor(part, whole) : "";
}

/** The committee's seats after the last ballot that the witness has confirmed. */
export function seatedOf(board: ElectionBoard): Seat[] {
  return board.ballots.filter((b) => b.result?.confirmed).at(-1)?.result?.seated ?? [];
}

/** The contests of the next ballot. Empty once all ballots are counted, or while there are no candidates. */
export function votedOn(board: ElectionBoard): Contest[] {
  const open = board.ballots.find((b) => !b.result);
  const contests = open ? open.contests : board.ballots.length > 0 ? [] : board.contests;
  return contests.some((c) => c.candidates?.length) ? contests : [];
}
