import { linesOfPaste } from "../../../lib/pastedCells";
import type { Criterion, Member, Sheet } from "./api";

// Converts between the score sheets of a bid evaluation and the grid in which they are typed. A sheet holds one
// committee member's scores (marks) for one bidder.

/** Holds the place of a mark that is not entered yet. */
const empty = "_";

/** A line of the grid: one member's marks for one bidder. */
export interface GridRow {
  expert: string;
  bidder: string;
  marks: string[];
  /** The member entered them through a link, and nobody else changes them. */
  online: boolean;
}

const folded = (name: string) => name.normalize("NFKC").replace(/\s/g, "").toLowerCase();

export const sameName = (a: string, b: string) => folded(a) === folded(b);

/** Reads points in hundredths; undefined unless they are a number with at most two decimals. */
export function hundredths(mark: string): number | undefined {
  const [, whole, part = ""] = /^(\d{1,6})(?:\.(\d{1,2}))?$/.exec(mark) ?? [];
  return whole === undefined ? undefined : Number(whole) * 100 + Number(part.padEnd(2, "0"));
}

/** The sum of a row; empty until every mark is a number. */
export function totalOf(marks: string[]): string {
  const all = marks.map(hundredths);
  return all.includes(undefined) ? "" : String(all.reduce((sum: number, n) => sum + (n ?? 0), 0) / 100);
}

export function ownSheet(members: Member[], expert: string, bidder: string): Sheet | undefined {
  return members.find((m) => sameName(m.name, expert))?.sheets.find((s) => s.bidder === bidder);
}

export function rowsOf(
  experts: string[],
  bidders: string[],
  criteria: Criterion[],
  sheets: Sheet[],
  members: Member[],
): GridRow[] {
  return experts.flatMap((expert) =>
    bidders.map((bidder) => {
      const own = ownSheet(members, expert, bidder);
      const sheet = own ?? sheets.find((s) => !s.online && s.expert === expert && s.bidder === bidder);
      return { expert, bidder, online: Boolean(own), marks: marksOf(sheet, criteria) };
    }),
  );
}

function marksOf(sheet: Sheet | undefined, criteria: Criterion[]): string[] {
  const marks = sheet?.marks.trim().split(/[\s,，、]+/) ?? [];
  return criteria.map((_, i) => (marks[i] === empty ? "" : (marks[i] ?? "")));
}

/** The marks and the total of a row, as a sheet holds them. */
const written = ({ marks }: GridRow) => ({
  marks: marks.map((m) => m || empty).join(" "),
  total: totalOf(marks) || "0",
});

/** Returns a row for each sheet of a report that has been sent, in their order. */
export function rowsOfSheets(sheets: Sheet[], criteria: Criterion[]): GridRow[] {
  return sheets.map((s) => ({
    expert: s.expert,
    bidder: s.bidder,
    online: Boolean(s.online),
    marks: marksOf(s, criteria),
  }));
}

/** Puts the rows of rowsOfSheets back into their sheets. A sheet whose marks are unchanged stays exactly as it is. */
export function withCorrectedMarks(sheets: Sheet[], criteria: Criterion[], rows: GridRow[]): Sheet[] {
  return sheets.map((sheet, i) => {
    const row = rows[i];
    return row && row.marks.join(" ") !== marksOf(sheet, criteria).join(" ") ? { ...sheet, ...written(row) } : sheet;
  });
}

/** Makes one word of what was typed into a cell: a sheet separates its marks by spaces and commas. */
function cleaned(typed: string): string {
  return typed
    .normalize("NFKC")
    .replace(/[。,、]/g, ".")
    .replace(/[\s_]/g, "")
    .slice(0, 9);
}

/**
 * Enters a block of marks with its top left corner at a cell. A single objective mark goes to all paper sheets of its
 * bidder. One in a pasted block fills only their empty cells, so that sheets which disagree are seen to disagree.
 */
export function withMarks(
  rows: GridRow[],
  criteria: Criterion[],
  top: number,
  left: number,
  block: string[][],
): GridRow[] {
  const next = rows.map((r) => ({ ...r, marks: [...r.marks] }));
  const isSingle = block.flat().length === 1;
  block.forEach((line, down) => {
    const row = next[top + down];
    line.slice(0, criteria.length - left).forEach((typed, right) => {
      const column = left + right;
      const shared = criteria[column]?.objective;
      if (!row || row.online || (shared && block.length > 1 && !typed.trim())) {
        return;
      }
      const follows = (r: GridRow) => shared && r.bidder === row.bidder && !r.online && (isSingle || !r.marks[column]);
      for (const target of [row, ...next.filter(follows)]) {
        target.marks[column] = cleaned(typed);
      }
    });
  });
  return next;
}

/** Gives paper sheets the objective marks that they lack and another paper sheet of the bidder has. */
export function withObjectiveMarks(rows: GridRow[], criteria: Criterion[]): GridRow[] {
  const given = (row: GridRow, i: number) =>
    rows.find((r) => r.bidder === row.bidder && !r.online && r.marks[i])?.marks[i] ?? "";
  return rows.map((r) => ({
    ...r,
    marks: r.marks.map((mark, i) => mark || (criteria[i]?.objective ? given(r, i) : "")),
  }));
}

/** The form's sheets with those of the grid's rows. Sheets that the grid does not show, as of an offer that is struck out, stay. */
export function sheetsOf(rows: GridRow[], old: Sheet[]): Sheet[] {
  const typed = rows.filter((r) => !r.online && r.marks.some(Boolean));
  return [
    ...old.filter((s) => !rows.some((r) => r.expert === s.expert && r.bidder === s.bidder)),
    ...typed.map((row) => ({ expert: row.expert, bidder: row.bidder, ...written(row) })),
  ];
}

/** Splits what was copied from a spreadsheet into lines and cells. */
export function blockOf(text: string): string[][] {
  return linesOfPaste(text).map((line) => (text.includes("\t") ? line.split("\t") : line.trim().split(/\s+/)));
}

/** What is wrong with a cell; empty: nothing. */
export function problemAt(rows: GridRow[], criteria: Criterion[], row: GridRow, column: number): string {
  const mark = row.marks[column];
  const criterion = criteria[column];
  if (!mark || !criterion) {
    return "";
  }
  const n = hundredths(mark);
  if (n === undefined) {
    return "请填写数字，最多两位小数";
  }
  if (n > criterion.most * 100) {
    return `最多 ${criterion.most} 分`;
  }
  const differs = (r: GridRow) => r.bidder === row.bidder && (hundredths(r.marks[column] ?? "") ?? n) !== n;
  return criterion.objective && rows.some(differs) ? "客观分不一致" : "";
}
