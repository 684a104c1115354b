import { parseYuan } from "../../../lib/money";
import type { Judge, Offer } from "./report";
import { blockOf } from "./sheets";

/** A supplier as the opening records it. */
export interface Bidder {
  name: string;
  code?: string;
  passed?: boolean;
  why?: string;
}

/** A line of an agency's report. `proof` also holds the reason why a supplier did not qualify. */
export type ReportedRow = Offer & { unqualified?: boolean };

/** The columns into which a table is pasted, in their order. */
export type Column = "name" | "price" | "total" | "code";

export function columnsOf(channel?: string): Column[] {
  return channel === "tender" || channel === "talks" ? ["name", "price", "total", "code"] : ["name", "price", "code"];
}

/** Joins the bidders with their offers. The offers are those of the qualified bidders, in the same order. */
export function rowsOfReport(bidders: Bidder[], offers: Offer[]): ReportedRow[] {
  const left = [...offers];
  return bidders.map(({ name, code, passed, why }) =>
    passed ? { ...left.shift(), name, code } : { name, code, proof: why, unqualified: true },
  );
}

const isBlank = (row: ReportedRow) => !Object.values(row).some(Boolean);

/** The form's fields for some rows, without the empty rows at the end. */
export function fieldsOfRows(all: ReportedRow[]): { bidders: Bidder[]; offers: Offer[] } {
  const rows = all.slice(0, all.map(isBlank).lastIndexOf(false) + 1);
  return {
    bidders: rows.map(({ name, code, proof, unqualified }) =>
      unqualified ? { name, code, why: proof } : { name, code, passed: true },
    ),
    offers: rows.filter((row) => !row.unqualified).map(({ unqualified: _, ...offer }) => offer),
  };
}

function cellOf(column: Column, text: string, heading = ""): Partial<ReportedRow> {
  if (column === "price") {
    const isBareNumber = /[\d０-９]$/.test(text);
    const read = parseYuan(heading.includes("万") && isBareNumber ? `${text}万` : text);
    return { price: read.ok ? read.fen : undefined };
  }
  return column === "name" ? { name: text } : { [column]: text || undefined };
}

/** Pastes a table from Excel, beginning at a cell. It adds rows as needed, and takes from a line of headings only the price's unit. */
export function withPasted(rows: ReportedRow[], columns: Column[], at: number, text: string): ReportedRow[] {
  const lines = blockOf(text);
  const [first = []] = lines;
  const hasHeadings =
    lines.length > 1 && (first.length > 1 || /报价|万元/.test(first.join(""))) && !/\d/.test(first.join(""));
  const headings = hasHeadings ? first : [];
  const next = [...rows];
  lines.slice(hasHeadings ? 1 : 0).forEach((cells, line) => {
    const values = columns
      .slice(0, cells.length)
      .map((column, i) => cellOf(column, (cells[i] ?? "").trim(), headings[i]));
    next[at + line] = Object.assign({ name: "" }, next[at + line], ...values);
  });
  return next;
}

/** Replaces the experts, or the buyer's representatives, among the judges. */
export function withJudges(judges: Judge[], expert: boolean, names: string[]): Judge[] {
  const others = judges.filter((judge) => Boolean(judge.expert) !== expert);
  const named = names.map((name) => (expert ? { name, expert } : { name }));
  return expert ? [...named, ...others] : [...others, ...named];
}
