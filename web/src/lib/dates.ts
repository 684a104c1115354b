// Dates as people write them, always with the weekday. China has one zone and no daylight saving time, so a fixed
// offset is exact and the machine's own zone never matters.

const offset = 8 * 3600_000;
const weekdays = ["周日", "周一", "周二", "周三", "周四", "周五", "周六"];

/** A civil day: 2026-09-28. */
export type Day = string;

/** How a date field shows a day, and how a day may be typed. None ends in a single digit: the picker rewrites its text once one fits. */
export const dayFormats = [
  "YYYY-MM-DD ddd",
  "YYYY-MM-DD",
  "YYYYMMDD",
  "YYYY.MM.DD",
  "YYYY/MM/DD",
  "YYYY年M月D日",
  "YYYY年MM月DD日",
];

/** Reads a typed day, with or without its weekday; undefined when the text names no day of the calendar. */
export function readDay(text: string): Day | undefined {
  const bare = text.normalize("NFKC").replace(/\s|\(?(周|星期).\)?/g, "");
  const [, year, month = "", date = ""] =
    /^(\d{4})(\d{2})(\d{2})$/.exec(bare) ?? /^(\d{4})[-./年](\d{1,2})[-./月](\d{1,2})日?$/.exec(bare) ?? [];
  const day = `${year}-${month.padStart(2, "0")}-${date.padStart(2, "0")}`;
  return !Number.isNaN(Date.parse(`${day}T00:00:00Z`)) && addDays(day, 0) === day ? day : undefined;
}

/** The civil day of an instant in Asia/Shanghai. */
export function dayOf(at: string | number | Date): Day {
  return new Date(new Date(at).getTime() + offset).toISOString().slice(0, 10);
}

/** The next day, or any other number of days away. */
export function addDays(day: Day, n: number): Day {
  return new Date(Date.parse(`${day}T00:00:00Z`) + n * 86400_000).toISOString().slice(0, 10);
}

/** The number of calendar days from one civil day to another; negative when the other is earlier. */
export function daysBetween(from: Day, to: Day): number {
  return Math.round((Date.parse(`${to}T00:00:00Z`) - Date.parse(`${from}T00:00:00Z`)) / 86400_000);
}

/** The day of the week, 0 for Sunday. */
export function weekdayOf(day: Day): number {
  return new Date(`${day}T00:00:00Z`).getUTCDay();
}

let present = dayOf(Date.now()).slice(0, 4);

/** Tells the year of the platform's clock, which in a demonstration is not that of this machine. */
export function tellYear(today: Day): void {
  present = today.slice(0, 4);
}

/** The one way in which a screen shows a day: 9月28日（周一）, with its year when that is not the present one. */
export function shortDay(day: Day | undefined, year = present): string {
  if (!day || !/^\d{4}-\d{2}-\d{2}$/.test(day)) {
    return "";
  }
  const [y, m, d] = day.split("-");
  const text = `${Number(m)}月${Number(d)}日（${weekdays[weekdayOf(day)]}）`;
  return y !== year ? `${y}年${text}` : text;
}

/** 2026年9月28日（周一）, for what is printed and kept. */
export function longDay(day: Day | undefined): string {
  return shortDay(day, "");
}

/** The day as official papers write it: 2026年11月4日. */
export function paperDay(day: Day): string {
  const [year, month, date] = day.split("-").map(Number);
  return `${year}年${month}月${date}日`;
}

/** 09:32 in Asia/Shanghai. */
export function clockTime(at: string | number | Date): string {
  return new Date(new Date(at).getTime() + offset).toISOString().slice(11, 16);
}

/** 9月28日（周一） 09:32, with the year of another one. */
export function moment(at: string | number | Date | undefined): string {
  return at ? `${shortDay(dayOf(at))} ${clockTime(at)}` : "";
}

/** 9月28日 09:32, as one says it in a sentence; with the year when it is not the year of the other moment. */
export function plainMoment(at: string | number | Date, now: string | number | Date): string {
  const [year, month, day] = dayOf(at).split("-");
  const date = `${Number(month)}月${Number(day)}日 ${clockTime(at)}`;
  return dayOf(now).startsWith(`${year}-`) ? date : `${year}年${date}`;
}

/** 2026年9月28日（周一） 09:32, for what is printed and kept. */
export function longMoment(at: string | number | Date | null | undefined): string {
  return at ? `${longDay(dayOf(at))} ${clockTime(at)}` : "";
}

/** An exclusive end as people say it: 00:00 of a day is 24:00 of the day before. */
export function endMoment(at: string | null | undefined): string {
  if (!at) {
    return "";
  }
  return clockTime(at) === "00:00" ? `${longDay(lastDay(at))} 24:00` : longMoment(at);
}

/**
 * The last civil day of an exclusive end: 24:00 of a day is 00:00 of the next one, and people speak of the day that
 * ends, not of the one that begins.
 */
export function lastDay(due: string): Day {
  return dayOf(new Date(due).getTime() - 1);
}

/** A text of the screen for paper: a day without a year is one of the present year. */
export function withYears(text: string): string {
  return text.replace(/(^|[^年\d])(\d{1,2}月\d{1,2}日)/g, `$1${present}年$2`);
}

/** Days as spans: «10月1日（周四）至10月7日（周三）». Those of the year given stand under its name. */
export function spansOf(days: Day[], year?: string): string[] {
  const spans: [Day, Day][] = [];
  for (const day of [...days].sort()) {
    const last = spans.at(-1);
    if (last && addDays(last[1], 1) === day) {
      last[1] = day;
    } else {
      spans.push([day, day]);
    }
  }
  return spans.map(([from, to]) =>
    from === to ? shortDay(from, year) : `${shortDay(from, year)}至${shortDay(to, year)}`,
  );
}

/** The time of a deadline that ends within its day, to stand behind that day; nothing for one that ends with it. */
export function hourOf(due: string | null | undefined): string {
  return due && clockTime(due) !== "00:00" ? clockTime(due) : "";
}
