import type { Filter, MonitorRow, Remedy } from "../../api/types";
import { compact, oneOf } from "../../lib/filters";

// The filters, the order and the counts of the operators' table. A row is one task or case that stands still.

export type MonitorFilter = Filter<"monitorRows">;

/** The part of the URL by which the server filters. */
export function filterOf(search: URLSearchParams): MonitorFilter {
  const text = (name: string) => search.get(name) ?? undefined;
  return compact({
    state: oneOf(search.get("state"), ["resolved", "all"] as const),
    kind: text("kind"),
    pile: text("pile"),
    unit: text("unit"),
    case: text("case"),
    text: text("text"),
  });
}

export type Tab = "all" | "late" | "untouched" | "mine";

interface TabSpec {
  label: string;
  query: Record<string, string>;
  has: (row: MonitorRow, user: string) => boolean;
}

export const tabs: Record<Tab, TabSpec> = {
  all: { label: "全部", query: {}, has: () => true },
  late: { label: "超期", query: { late: "1" }, has: (row) => row.late },
  untouched: { label: "未处置", query: { state: "open" }, has: (row) => !row.last && row.state !== "resolved" },
  mine: { label: "由我跟进", query: { assignee: "me" }, has: (row, user) => row.assignee === user },
};

export function tabOf(search: URLSearchParams): Tab {
  const isChosen = (tab: Tab) => Object.entries(tabs[tab].query).every(([name, value]) => search.get(name) === value);
  return (["late", "untouched", "mine"] as const).find(isChosen) ?? "all";
}

export function rowsOfTab(rows: MonitorRow[], tab: Tab, user: string): MonitorRow[] {
  return rows.filter((row) => tabs[tab].has(row, user));
}

/** Counts each case once, however many of its tasks are listed. An incident without a case counts as one. */
export function countCases(rows: MonitorRow[]): number {
  return new Set(rows.map((row) => row.case ?? row.incident)).size;
}

/** Identifies a row. It stays the same when a sweep gives a late task its incident. */
export function keyOf(row: MonitorRow): string {
  const isOnlyLate = row.kind === "overdue" && row.task && row.state !== "resolved";
  return [isOnlyLate ? "" : row.incident, row.case, row.task].join("/");
}

export interface Column {
  label: string;
  width?: number;
  /** Numbers are sorted with the largest first, and texts by their pinyin. */
  sortKey: (row: MonitorRow) => string | number;
}

export const columns = {
  title: { label: "办件", sortKey: (row) => row.title },
  step: { label: "环节", width: 112, sortKey: (row) => row.step ?? "" },
  person: { label: "当前办理人", width: 236, sortKey: (row) => row.awaited?.who ?? row.responsible ?? "" },
  days: { label: "超期（工作日）", width: 134, sortKey: (row) => (row.late ? row.late_days : -1) },
  reason: { label: "原因", width: 106, sortKey: (row) => row.reason_title },
  reminders: { label: "提醒", width: 128, sortKey: (row) => row.awaited?.reminders.count ?? -1 },
  last: { label: "最近处置", width: 130, sortKey: (row) => (row.last ? Date.parse(row.last.at) : 0) },
} satisfies Record<string, Column>;

export const columnNames = Object.keys(columns) as (keyof typeof columns)[];

export function sortRows(rows: MonitorRow[], by: Column | undefined, isReversed: boolean): MonitorRow[] {
  if (!by) {
    return rows;
  }
  const collator = new Intl.Collator("zh");
  return [...rows].sort((first, second) => {
    const [a, b] = [by.sortKey(first), by.sortKey(second)];
    const order = typeof a === "number" ? Number(b) - a : collator.compare(a, String(b));
    return isReversed ? -order : order;
  });
}

/** The remedies that apply to any of the rows, the widest first, each with the rows to which it applies. */
export function remediesFor(rows: MonitorRow[], offers: Remedy[]): { offer: Remedy; rows: MonitorRow[] }[] {
  return offers
    .map((offer) => ({ offer, rows: rows.filter((row) => row.remedies.includes(offer.remedy)) }))
    .filter((choice) => choice.rows.length > 0)
    .sort((a, b) => b.rows.length - a.rows.length);
}
