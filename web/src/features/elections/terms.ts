import type { Term } from "../../api/types";
import { shortDay } from "../../lib/dates";

/** Describes the source of a term's end date. */
export function sourceOf(t: Term, years: number): string {
  if (t.postponed) {
    return `经批准延期（${t.postponed}）`;
  }
  if (t.entered_by) {
    return `${t.entered_by}填写`;
  }
  return t.elected ? `${shortDay(t.elected)}选举，任期 ${years} 年` : "尚未填写";
}
