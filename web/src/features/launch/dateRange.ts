import type { FormData } from "../../api/types";
import { parseDay } from "../../lib/dates";
import type { FormHints } from "../../lib/form";

/** Moves each last day to its changed first day, unless the user has chosen a last day that still fits. */
export function withFollowingDays(before: FormData, after: FormData, { follows = {} }: FormHints): FormData {
  let form = after;
  for (const [last, first] of Object.entries(follows)) {
    const start = after[first];
    if (start === before[first] || typeof start !== "string" || !parseDay(start)) {
      continue;
    }
    const end = after[last];
    const isChosen = typeof end === "string" && end !== before[first] && end >= start;
    if (!isChosen) {
      form = { ...form, [last]: start };
    }
  }
  return form;
}
