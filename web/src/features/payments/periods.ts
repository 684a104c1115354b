import dayjs from "dayjs";
import type { Day } from "../../lib/dates";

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
