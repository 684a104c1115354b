// Turns the text that an official types or pastes into terms, which are then looked up on the roll, the list of an
// election's voters. A term is usually a name (王芳), a number on the roll (12), or both (王芳（00012）). The number
// tells namesakes apart.
//
// The text is a plain list, such as "王芳、李明", or a list of pairs. In a pair, a voter (the principal, 委托人) names
// the proxy (受托人) who votes for him. Pairs are often pasted from Excel, with tabs between the cells:
//
//   序号  委托人  编号  受托人  编号    (row number, principal, roll number, proxy, roll number)
//   1     王芳    12    李明    34
//
// This table gives one entry of two terms: ["王芳（00012）", "李明（00034）"]. A Table has the cells of such a text in
// `rows`, its `headings` if there are any, and the indexes of the columns with names in `names`, here [1, 3].
import type { RollFound, RollPick } from "../../../api/types";
import { cellsOfColumn, people, type Table, withoutSpaces } from "../../../lib/nameColumns";
import { splitEntries, splitNamesAndNumbers } from "../../../lib/wordList";

/** A voter from the roll, or only a name that was typed. */
export type Person = Pick<RollPick, "name"> & Partial<RollPick>;

const isNumber = (cell: string) => /^\d{1,5}$/.test(cell);

/**
 * Whether a column holds roll numbers. Its heading must be 编号 or 名单编号 (roll number). Without headings, one number
 * is enough, since only namesakes need one. A first column that counts the rows, as 1, 2, 3 does, holds none.
 */
function holdsRollNumbers({ rows, headings }: Table, column: number): boolean {
  const cells = cellsOfColumn(rows, column);
  const first = cells.length > 1 ? Number(cells[0]) : 1;
  const countsRows = column === 0 && cells.every((cell, row) => cell === String(first + row));
  return !countsRows && (headings ? /^(?:名单)?编号$/.test(withoutSpaces(headings[column])) : cells.some(isNumber));
}

/**
 * Returns the column of the roll numbers for a column of names, unless the table leaves a doubt whose they are. A
 * heading may say so: 委托人的名单编号 belongs to 委托人姓名. Otherwise all columns of names must have their numbers on
 * the same side, left (-1) or right (1), and not on both.
 */
function numberColumn(table: Table, column: number): number | undefined {
  // Without 的 (of), 名单 (roll) and 姓名 (name), the two headings above are 委托人编号 and 委托人.
  const headings = (table.headings ?? []).map((cell) => withoutSpaces(cell).replace(/的|名单|姓名/g, ""));
  const named = headings[column] ? headings.indexOf(`${headings[column]}编号`) : -1;
  if (named >= 0) {
    return named;
  }

  const sides = [-1, 1].filter((side) => table.names.every((name) => holdsRollNumbers(table, name + side)));
  return sides.length === 1 ? column + Number(sides[0]) : undefined;
}

/** Takes the people from the rows of a table of pairs, the principal first, each with the roll number. */
function takeWithRollNumbers(table: Table): (row: string[]) => string[] {
  const { headings, names } = table;
  if (names.length === 1 && !headings) {
    // With only one column of names, as in the row "赵二 12", the number stands for the other person of the pair.
    return (row) => row.filter((_, column) => names.includes(column) || holdsRollNumbers(table, column));
  }

  // The headings for a proxy are 受托人, 被委托人 and 代理人.
  const isProxyFirst = /[受被代]/.test(headings?.[names[0] ?? 0] ?? "");
  const columns = isProxyFirst ? [...names].reverse() : names;
  const numbers = columns.map((column) => numberColumn(table, column));
  return (row) =>
    columns.map((column, at) => {
      const name = row[column]?.trim() ?? "";
      const no = withoutSpaces(row[numbers[at] ?? -1]);
      return name && isNumber(no) ? withNumber(name, no) : name || no;
    });
}

/**
 * Splits typed or pasted text into entries of one term: "赵三、赵四" gives [["赵三"], ["赵四"]]. With `pairs`, two
 * terms with only spaces or a tab between them are one entry: "赵二 12" gives [["赵二", "12"]].
 */
export function entriesOf(text: string, pairs: boolean): string[][] {
  const alone = (words: string[]) => words.map((word) => [word]);
  if (!pairs) {
    return alone(splitNamesAndNumbers(text));
  }

  // If a table has columns headed name, voter, principal or proxy, its other names, such as a spouse's, are left out.
  const entries = splitEntries(text, { ...people, preferred: /^姓名|选民|[托理]人/, take: takeWithRollNumbers });
  return entries.flatMap((words) => (words.length === 2 ? [words] : alone(words)));
}

/** Returns the distinct entries of a text, each with how often it is written. */
export function repeatsOf(text: string, pairs: boolean): { terms: string[]; times: number }[] {
  const counted = new Map<string, { terms: string[]; times: number }>();
  for (const terms of entriesOf(text, pairs)) {
    const key = terms.join(" ");
    counted.set(key, { terms, times: (counted.get(key)?.times ?? 0) + 1 });
  }
  return [...counted.values()];
}

/** Whether a term can be a name, which begins with a letter. A roll number or a home address such as 3栋201 cannot. */
export const isName = (term: string) => /^\p{L}/u.test(term);

/**
 * The voter whom a term means without doubt. `found` is the server's result for the term, and `exact` has the voters
 * with that number or that whole name. A similar name never counts: 王芳 is not 王芳芳.
 */
export function meant(found: RollFound | undefined): RollPick | undefined {
  return found?.exact.length === 1 ? found.exact[0] : undefined;
}

/** Adds the roll number to a name: 王芳 and 12 give 王芳（00012）. */
export const withNumber = (name: string, no: string) => `${name}（${no.padStart(5, "0")}）`;

/** The person of a term that the roll does not identify. It undoes withNumber. */
export function personOf(term: string): Person {
  const [, name, no] = /^(.+)（(\d{5})）$/.exec(term) ?? [];
  return name ? { name, no } : { name: term };
}

/**
 * A person in a list of plain names. A namesake has the roll number added, or else the residents' group. The home
 * address is not used, because names are published.
 */
export function listedName(p: Person): string {
  if (p.namesake && p.no) {
    return withNumber(p.name, p.no);
  }
  return p.namesake && p.group ? `${p.name}（${p.group}）` : p.name;
}

/** The key of a match. Somebody who lives with a household's representative has no number. */
export const keyOf = (p: RollPick) => p.no || `${p.home} ${p.name}`;

/** What tells a voter from a namesake: the roll number, the residents' group, the home address and the sex. */
export function describe(p: Person): string {
  const sex = p.sex && (p.sex === "female" ? "女" : "男");
  return [p.no, p.group, p.home, sex].filter(Boolean).join(" ");
}
