import type { Briefing, BriefingRow } from "../../api/types";

/** A figure of the page. */
export type Measure = "open" | "late" | "closed" | "onTime" | "started" | "soon";

/** What a figure is about. */
export interface Counted {
  measure: Measure;
  /** The unit or procedure. Without one, it is the page's whole area. */
  row?: Pick<BriefingRow, "unit" | "itself" | "kind">;
  /** Whether it is of the period with which the page compares. */
  previous?: boolean;
}

/** The list with exactly the cases that a figure counts. */
export function listLink(
  briefing: Pick<Briefing, "today" | "period">,
  area: string | undefined,
  { measure, row, previous }: Counted,
): string {
  const { from, to } = previous ? briefing.period.previous : briefing.period.days;
  const closed = { closed_from: from, closed_to: to };
  const filters: Record<Measure, Record<string, string>> = {
    open: row?.unit ? { focus: "awaited" } : { open: "true" },
    late: to === briefing.today ? { focus: "late" } : { late_on: to },
    closed,
    onTime: { ...closed, on_time: "true" },
    started: { started_from: from, started_to: to },
    soon: { focus: "soon" },
  };

  const search = new URLSearchParams(filters[measure]);
  const isJudged = ["focus", "late_on", "on_time"].some((name) => search.has(name));
  const heldBy = row?.itself ? "itself" : isJudged && "own";
  for (const [name, value] of Object.entries({ held_by: heldBy, area: row?.unit ?? area, kind: row?.kind })) {
    if (value) {
      search.set(name, value);
    }
  }
  return `/cases?${search}`;
}

/** Returns the address of a figure's cases. */
export type LinkOf = (counted: Counted) => string;
