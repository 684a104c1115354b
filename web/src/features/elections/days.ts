import type { Contest, ElectionBoard, Seat } from "../../api/types";

/** How far the election day is. */
export function countdown(left: number): string {
  if (left > 0) {
    return `还有 ${left} 天`;
  }
  return left === 0 ? "今天投票" : `已过 ${-left} 天`;
}

/** A part of a whole as people say it: 50%. Nothing of nothing has no share. */
export function share(part: number, whole: number): string {
  return whole > 0 ? `${Math.round((part / whole) * 100)}%` : "";
}

/** The committee, as the last ballot that was counted left it. */
export function seatedOf(board: ElectionBoard): Seat[] {
  return board.ballots.filter((b) => b.result).at(-1)?.result?.seated ?? [];
}

/** What people vote on next: nothing once all is counted, or while nobody stands. */
export function votedOn(board: ElectionBoard): Contest[] {
  const open = board.ballots.find((b) => !b.result);
  const contests = open ? open.contests : board.ballots.length > 0 ? [] : board.contests;
  return contests.some((c) => c.candidates?.length) ? contests : [];
}
