import type { components } from "../api/schema";
import { notImported } from "./ImportRow";

type Grid = components["schemas"]["Grid"];
type Sheet = Grid["sheets"][number];

/** The IDs of the columns of which nothing is imported. */
export function unusedColumns(grid: Grid): Set<string | undefined> {
  const columns = grid.sheets.flatMap((sheet) => sheet.columns);
  return new Set(columns.filter((column) => column.meaning === notImported).map((column) => column.id));
}

/** The sheet with some columns moved to its end, so that the others are seen without scrolling. */
export function withColumnsLast(sheet: Sheet, ids: Set<string | undefined>): Sheet {
  const placed = sheet.columns.map((column, at) => ({ column, at }));
  const order = [...placed.filter((p) => !ids.has(p.column.id)), ...placed.filter((p) => ids.has(p.column.id))];
  return {
    ...sheet,
    columns: order.map((p) => p.column),
    rows: sheet.rows.map((row) => ({ ...row, cells: order.map((p) => row.cells[p.at] ?? "") })),
  };
}
