import type { ElectionRow } from "../../api/types";
import { shortDay } from "../../lib/dates";
import { countdown } from "./days";

/** Shows election day with a countdown, or with the day of a later ballot. A by-election may have no date yet. */
export function VotingDay({ of: { day, left, turnout } }: { of: Pick<ElectionRow, "day" | "left" | "turnout"> }) {
  if (day && turnout && turnout.day > day) {
    return (
      <>
        投票日 {shortDay(day)}，<strong>{shortDay(turnout.day)}再次投票</strong>
      </>
    );
  }
  return day ? (
    <>
      投票日 {shortDay(day)}，<strong>{countdown(left)}</strong>
    </>
  ) : (
    <>投票日尚未确定</>
  );
}
