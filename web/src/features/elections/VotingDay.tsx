import type { ElectionRow } from "../../api/types";
import { shortDay } from "../../lib/dates";
import { countdown } from "./days";

/** Shows election day with a countdown. A by-election may have no date yet. */
export function VotingDay({ of: { day, left } }: { of: Pick<ElectionRow, "day" | "left"> }) {
  return day ? (
    <>
      投票日 {shortDay(day)}，<strong>{countdown(left)}</strong>
    </>
  ) : (
    <>还没有定投票日</>
  );
}
