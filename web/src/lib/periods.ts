import dayjs from "dayjs";
import { addDays, type Day, weekdayOf } from "./dates";

export interface NamedPeriod {
  label: string;
  from: Day;
  to: Day;
}

/** The periods that an office asks about, each from its first day to its last. */
export function namedPeriods(today: Day): NamedPeriod[] {
  const january = dayjs(today).startOf("year");
  const month = dayjs(today).month();
  const quarter = month - (month % 3);
  const span = (label: string, first: number, months: number) => ({
    label,
    from: january.add(first, "month").format("YYYY-MM-DD"),
    to: january
      .add(first + months, "month")
      .subtract(1, "day")
      .format("YYYY-MM-DD"),
  });
  return [
    span("本年", 0, 12),
    span("本月", month, 1),
    span("上月", month - 1, 1),
    span("本季度", quarter, 3),
    span("上季度", quarter - 3, 3),
    span("上年", -12, 12),
  ];
}

/** This week and the next, each from Monday to Sunday. */
export function namedWeeks(today: Day): NamedPeriod[] {
  const monday = addDays(today, -((weekdayOf(today) + 6) % 7));
  return [
    { label: "本周", from: monday, to: addDays(monday, 6) },
    { label: "下周", from: addDays(monday, 7), to: addDays(monday, 13) },
  ];
}
