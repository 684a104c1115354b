import { addDays, type Day } from "../../lib/dates";

interface Period {
  from: Day;
  to: Day;
  title: string;
}

const two = (n: number) => String(n).padStart(2, "0");

/** Returns the period of `n` months that begins with `month`. A month outside 1 to 12 rolls over into another year. */
function months(year: number, month: number, n: number, title: (year: number, month: number) => string): Period {
  const from = new Date(Date.UTC(year, month - 1, 1));
  const after = new Date(Date.UTC(year, month - 1 + n, 1));
  const day = (d: Date) => `${d.getUTCFullYear()}-${two(d.getUTCMonth() + 1)}-${two(d.getUTCDate())}`;
  return { from: day(from), to: addDays(day(after), -1), title: title(from.getUTCFullYear(), from.getUTCMonth() + 1) };
}

const numerals = ["一", "二", "三", "四"];

/** The last five quarters, the current one first. */
function quarters(today: Day): Period[] {
  const [year, month] = [Number(today.slice(0, 4)), Number(today.slice(5, 7))];
  const first = Math.floor((month - 1) / 3) * 3 + 1;
  return [0, 1, 2, 3, 4].map((n) => months(year, first - 3 * n, 3, (y, m) => `${y} 年第${numerals[(m - 1) / 3]}季度`));
}

/** The last six months, the current one first. */
function recentMonths(today: Day): Period[] {
  const [year, month] = [Number(today.slice(0, 4)), Number(today.slice(5, 7))];
  return [0, 1, 2, 3, 4, 5].map((n) => months(year, month - n, 1, (y, m) => `${y} 年 ${m} 月`));
}

/** The periods to choose from, in groups. A value is the first and the last month. */
export function periods(today: Day) {
  const year = Number(today.slice(0, 4));
  const years = [year, year - 1].map((y) => months(y, 1, 12, () => `${y} 年`));
  return Object.entries({ 年: years, 季度: quarters(today), 月: recentMonths(today) }).map(([label, list]) => ({
    label,
    options: list.map((p) => ({ value: `${p.from.slice(0, 7)}/${p.to.slice(0, 7)}`, label: p.title })),
  }));
}
