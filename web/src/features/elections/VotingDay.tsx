import type { ElectionRow } from "../../api/types";
import { shortDay } from "../../lib/dates";
import { countdown } from "./days";

/** Shows election day with a countdown, or with the day of a later ballot. A by-election may have no date yet. */
export function VotingDay({ of }: { of: Pick<ElectionRow, "day" | "left" | "next_day" | "turnout"> }) {
  const { day, left } = of;
  const later = of.next_day ?? of.turnout?.day;
  if (day && later && later > day) {
    return (
      <>
        投票日 {shortDay(day)}，<strong>{shortDay(later)}再次投票</strong>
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
