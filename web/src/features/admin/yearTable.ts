import type { YearTable } from "../../api/types";
import { addDays, type Day, weekdayOf } from "../../lib/dates";

/** What a day of the year is. */
export type DayKind = "work" | "weekend" | "off" | "makeup";

export const kindLabels: Record<DayKind, string> = { work: "上班", weekend: "周末", off: "放假", makeup: "补班" };

/** A year of which nothing is known but its weekends. */
export function emptyYear(year: number): YearTable {
  return { year, source: "", version: "", off: [], work: [], holidays: [] };
}

/** The days of a month. */
export function daysOf(year: number, month: number): Day[] {
  const first = `${year}-${String(month).padStart(2, "0")}-01`;
  const days: Day[] = [];
  for (let day = first; day.slice(0, 7) === first.slice(0, 7); day = addDays(day, 1)) {
    days.push(day);
  }
  return days;
}

const isWeekend = (day: Day) => weekdayOf(day) % 6 === 0;

export function kindOf(table: YearTable, day: Day): DayKind {
  if (table.off.includes(day)) {
    return "off";
  }
  if (table.work.includes(day)) {
    return "makeup";
  }
  return isWeekend(day) ? "weekend" : "work";
}

/** A click: a weekday is off or not, a day of the weekend is worked or not. */
export function toggle(table: YearTable, day: Day): YearTable {
  const kind = kindOf(table, day);
  const without = (days: Day[]) => days.filter((d) => d !== day);
  const off = kind === "work" ? [...table.off, day].sort() : without(table.off);
  const work = isWeekend(day) && kind !== "makeup" ? [...table.work, day].sort() : without(table.work);
  return { ...table, off, work, holidays: named({ ...table, off }) };
}

/** The breaks by name, of the days that are still off. */
function named({ off, holidays }: YearTable): YearTable["holidays"] {
  const spans: NonNullable<YearTable["holidays"]> = [];
  for (const day of off) {
    const of = holidays?.find((h) => h.from <= day && day <= h.through);
    const last = spans.at(-1);
    if (of && last?.name === of.name && addDays(last.through, 1) === day) {
      last.through = day;
    } else if (of) {
      spans.push({ ...of, from: day, through: day });
    }
  }
  return spans;
}

/** «放假 29 天，补班 5 天，全年 248 个工作日». */
export function sumOf(table: YearTable): string {
  const days = Array.from({ length: 12 }, (_, m) => daysOf(table.year, m + 1)).flat();
  const worked = days.filter((d) => ["work", "makeup"].includes(kindOf(table, d))).length;
  return `放假 ${table.off.length} 天，补班 ${table.work.length} 天，全年 ${worked} 个工作日`;
}
