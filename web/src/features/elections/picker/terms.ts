import type { RollFound, RollPick } from "../../../api/types";

/** A voter from the roll, or only a name that was typed. */
export type Person = Pick<RollPick, "name"> & Partial<RollPick>;

/** Splits at spaces. Two single characters are one name, as tables pad them: 葛 成. Latin words stay together. */
function wordsOf(cell: string): string[] {
  const joined = cell.replace(/(^|\s)(\p{Script=Han})\s+(\p{Script=Han})(?=\s|$)/gu, "$1$2$3");
  return joined
    .split(/(?<![A-Za-z.])\s+(?![（(])|\s+(?![A-Za-z（(])/)
    .map((word) => word.trim())
    .filter(Boolean);
}

/** Splits typed or pasted text into entries of one term. With `pairs`, two terms with only spaces or a tab between them are one entry. */
export function entriesOf(text: string, pairs: boolean): string[][] {
  return text.split(/[\n、，,；;]/).flatMap((part) => {
    const words = part.split("\t").flatMap(wordsOf);
    return pairs && words.length === 2 ? [words] : words.map((word) => [word]);
  });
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
