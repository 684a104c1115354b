import type { FormData } from "../../../api/types";
import type { FieldSchema } from "../../../lib/form";
import { readCount } from "../sheet";
import { listedName, type Person, withNumber } from "./terms";

// Helpers for form tables whose rows name people, who can be picked from the list of voters (the roll).

export type Row = Record<string, unknown>;

/** The names of the two properties of a row that hold one person's name and number on the roll. */
export interface Slot {
  name: string;
  no: string;
}

export const textOf = (value: unknown) => (typeof value === "string" ? value : "");

/** The people in a row: `name` with `no`, and every `x` with an `x_no`. */
export function slotsOf({ properties = {} }: FieldSchema): Slot[] {
  return Object.keys(properties)
    .map((name) => ({ name, no: name === "name" ? "no" : `${name}_no` }))
    .filter((slot) => slot.name === "name" || slot.no in properties);
}

/** Drops the values of a row that are empty or not in its schema. */
export function fitted(row: Row, { properties = {} }: FieldSchema): Row {
  return Object.fromEntries(Object.entries(row).filter(([key, v]) => key in properties && v !== undefined && v !== ""));
}

/** Puts a person into a row, with the sex and the group. More people read a form than the roll, so nothing else. */
export function withPerson(row: Row, slot: Slot, p: Person, schema: FieldSchema): Row {
  const known = slot.name === "name" && {
    ...(p.sex && { sex: p.sex }),
    ...(p.group && { group: p.group }),
  };
  return fitted({ ...row, ...known, [slot.name]: p.no ? p.name : listedName(p), [slot.no]: p.no }, schema);
}

const bare = (name: unknown) => textOf(name).replace(/\s/g, "");

/** Whether two rows are about one person. Without both numbers, the name decides. */
export function samePerson(a: Row, b: Row): boolean {
  const [x, y] = [textOf(a.no), textOf(b.no)];
  return bare(a.name) === bare(b.name) && (!x || !y || x.padStart(5, "0") === y.padStart(5, "0"));
}

/** One row for each of the people, given as names or as rows, with what has been entered about that person. */
export function rowsOfNames(people: unknown, entered: Row[]): Row[] {
  return ((Array.isArray(people) ? people : []) as (string | Row)[])
    .map((p): Row => (typeof p === "string" ? { name: p } : { name: p.name, ...(p.no ? { no: p.no } : {}) }))
    .filter((person) => person.name)
    .map((person) => ({ ...entered.find((row) => samePerson(row, person)), ...person }));
}

/** Why a pasted column cannot be entered into `room` rows; undefined if it can. */
export function faultInColumn(cells: string[], room: number): string | undefined {
  if (cells.length > room) {
    return `粘贴内容共 ${cells.length} 行，自当前单元格起仅有 ${room} 行`;
  }

  const at = cells.findIndex((cell) => cell.trim() && readCount(cell) === undefined);
  return at < 0 ? undefined : `粘贴的第 ${at + 1} 行“${cells[at]}”不是整数`;
}

/** Enters a pasted column of counts from a row downwards. */
export function withPastedCounts(rows: Row[], top: number, key: string, cells: string[]): Row[] {
  return rows.map((row, at) => (at - top in cells ? { ...row, [key]: readCount(cells[at - top]) } : row));
}

/** Somebody or something that can be chosen, with the row that goes with it. */
export interface Choice {
  name: string;
  values?: Row;
}

/** The entries of a list of the form. Namesakes are named as on the ballot. */
function choicesIn(list: unknown[]): Choice[] {
  const rows = list.map((entry): Row => (typeof entry === "string" ? { name: entry } : (entry as Row)));
  return rows.map((row) => {
    const twice = rows.some((other) => bare(other.name) === bare(row.name) && !samePerson(other, row));
    return { name: twice ? withNumber(textOf(row.name), textOf(row.no)) : textOf(row.name), values: row };
  });
}

/** The choices of a widget `among:a+b`: each source is a list of the record, or else of the form. */
export function choicesOf(sources: string, form: FormData, recorded: Record<string, Choice[] | null>): Choice[] {
  const all = sources.split("+").flatMap((source) => {
    const list = form[source];
    return recorded[source] ?? (Array.isArray(list) ? choicesIn(list) : []);
  });
  const eligible = all.filter((c) => !lacksMajority(c, form));
  return eligible.filter((c, i) => c.name && eligible.findIndex((other) => other.name === c.name) === i);
}

/** Whether a choice is a row of a count whose votes cannot elect at any of the form's meetings. */
function lacksMajority({ values }: Choice, form: FormData): boolean {
  const attendances = [form.present, form.runoff_present].filter((n) => typeof n === "number");
  const votes = values?.for;
  return typeof votes === "number" && attendances.length > 0 && attendances.every((present) => 2 * votes <= present);
}
