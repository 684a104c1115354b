import type { RollFound, RollPick } from "../../../api/types";
import { onlyNameColumns } from "../../../lib/nameColumns";
import { splitAllWords, splitEntries } from "../../../lib/wordList";

/** A voter from the roll, or only a name that was typed. */
export type Person = Pick<RollPick, "name"> & Partial<RollPick>;

/** Splits typed or pasted text into entries of one term. With `pairs`, two terms with only spaces or a tab between them are one entry. */
export function entriesOf(text: string, pairs: boolean): string[][] {
  const alone = (words: string[]) => words.map((word) => [word]);
  if (!pairs) {
    return alone(splitAllWords(text));
  }
  return splitEntries(onlyNameColumns(text)).flatMap((words) => (words.length === 2 ? [words] : alone(words)));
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

/** Whether a term can be a name: numbers and homes cannot. */
export const isName = (term: string) => /^\p{L}/u.test(term);

/** The voter whom a term means without doubt. A similar name never counts: 王芳 is not 王芳芳. */
export function meant(found: RollFound | undefined): RollPick | undefined {
  return found?.exact.length === 1 ? found.exact[0] : undefined;
}

export const withNumber = (name: string, no: string) => `${name}（${no.padStart(5, "0")}）`;

/** A person in a list of plain names: a namesake has the roll number added. */
export const listedName = (p: Person) => (p.namesake && p.no ? withNumber(p.name, p.no) : p.name);

/** What tells a voter from a namesake. */
export function describe(p: Person): string {
  const sex = p.sex && (p.sex === "female" ? "女" : "男");
  return [p.no, p.group, p.home, sex].filter(Boolean).join(" ");
}
