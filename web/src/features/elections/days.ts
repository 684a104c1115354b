import type { Contest, ElectionBoard, Seat } from "../../api/types";

/** Formats the days left until election day. */
export function countdown(left: number): string {
  if (left > 0) {
    return `还有 ${left} 天`;
  }
  return left === 0 ? "今天投票" : `已过 ${-left} 天`;
}

/** Formats a whole percentage: 50%. Empty if the total is zero. */
export function share(part: number, whole: number): string {
  return whole > 0 ? `${Math.round((part / whole) * 100)}%` : "";
}

/** The committee's seats after the last counted ballot. */
export function seatedOf(board: ElectionBoard): Seat[] {
  return board.ballots.filter((b) => b.result).at(-1)?.result?.seated ?? [];
}

/** The contests of the next ballot. Empty once all ballots are counted, or while there are no candidates. */
export function votedOn(board: ElectionBoard): Contest[] {
  const open = board.ballots.find((b) => !b.result);
  const contests = open ? open.contests : board.ballots.length > 0 ? [] : board.contests;
  return contests.some((c) => c.candidates?.length) ? contests : [];
}
