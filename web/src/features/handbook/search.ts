import { anchorOf, listParts, splitSections } from "./pages";

/** A section of the handbook as plain text. */
export interface Passage {
  /** The page, with the anchor of the heading. */
  place: string;
  title: string;
  /** The lines, with a row of a table as one line. */
  lines: string[];
  /** From 1 for the pages that everybody reads down to a half for those of technicians. */
  weight: number;
}

/** A passage that was found, with the line that matches best. */
export interface Hit {
  place: string;
  title: string;
  excerpt: string;
}

const maxHits = 20;
const excerptLength = 120;

/** Words with which one asks, and which say nothing of the subject. */
const questionWords = /怎么办|怎么样|怎么|怎样|如何|为什么|是什么|哪些|哪里|能不能|[吗呢了]/g;

/** The handbook's words for those that people say. */
const synonyms: [said: RegExp, written: string][] = [
  [/请假|年假|病假|产假|外出/, "休假"],
  [/忘了|忘掉|不记得/, "忘记"],
  [/写错|弄错|输错|打错/, "填错"],
  [/超时|逾期|过期/, "超期"],
  [/打回|驳回/, "退回"],
  [/转交|转给/, "转办"],
  [/调离|调走|辞退/, "调动"],
  [/回调|推送/, "事件订阅"],
  [/登陆/, "登录"],
  [/帐号|账户|用户名/, "账号"],
  [/撤消/, "撤销"],
  [/被锁|锁住|锁了/, "锁定"],
  [/代办/, "待办"],
  [/回滚/, "回退"],
  [/验签/, "签名验证"],
  [/api ?(key|凭证|密钥)|token/i, "接口令牌"],
];

/** Folds case and full-width letters and digits. */
const fold = (text: string) => text.normalize("NFKC").toLowerCase();

const removeMarkup = (line: string) =>
  line
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, "$1")
    .replace(/^[-|: ]+|[| ]+$|\*\*|`/g, "")
    .replace(/ \| /g, "；");

/** Splits a page into the passages that a search lists. */
export function listPassages(page: string, markdown: string): Passage[] {
  const sections = splitSections(markdown);
  const parts = listParts(); // in the order of the contents, which begin with everybody
  const rank = parts.findIndex((part) => part.pages.some(({ name }) => name === page));
  return sections.map(({ level, heading, lines }) => ({
    place: level === 1 ? page : `${page}#${anchorOf(heading)}`,
    title: level === 1 ? heading : `${sections[0]?.heading} › ${heading}`,
    lines: lines.map(removeMarkup).filter(Boolean),
    weight: 1 - Math.max(0, rank) / (2 * parts.length),
  }));
}

/** Returns what is looked for. Chinese has no spaces between words, so each pair of neighbouring characters is a term. */
export function splitTerms(query: string): string[] {
  const written = synonyms.filter(([said]) => said.test(query)).map(([, word]) => word);
  const runs =
    fold([query, ...written].join(" "))
      .replace(questionWords, " ")
      .match(/\p{Script=Han}+|[a-z0-9_.-]+/gu) ?? [];
  const terms = runs.flatMap((run) => {
    const letters = [...run];
    const isWhole = letters.length === 1 || /^[a-z0-9_.-]/.test(run);
    return isWhole ? [run] : letters.slice(1).map((letter, i) => letters[i] + letter);
  });
  return [...new Set(terms)];
}

/**
 * Returns the passages that have at least a third of the terms, the best first. A term weighs more the fewer passages have it. It counts
 * once for the passage, again in its best line, and twice more in its title. The sum is multiplied by the weight of the passage.
 */
export function search(passages: Passage[], query: string): Hit[] {
  const terms = splitTerms(query);
  const texts = passages.map((passage) => fold([passage.title, ...passage.lines].join("\n")));
  const weights = terms.map((term) => Math.log(1 + texts.length / (1 + texts.filter((t) => t.includes(term)).length)));
  const weigh = (text: string) =>
    terms.reduce((sum, term, i) => (text.includes(term) ? sum + (weights[i] ?? 0) : sum), 0);

  const found = passages.flatMap(({ place, title, lines, weight }, i) => {
    const text = texts[i] ?? "";
    const present = terms.filter((term) => text.includes(term)).length;
    if (present === 0 || 3 * present < terms.length) {
      return [];
    }
    const line = lines.reduce((best, next) => (weigh(fold(next)) > weigh(fold(best)) ? next : best), lines[0] ?? "");
    const score = weight * (weigh(text) + weigh(fold(line)) + 2 * weigh(fold(title)));
    return [{ place, title, excerpt: cutExcerpt(line, terms), score }];
  });
  return found.sort((a, b) => b.score - a.score).slice(0, maxHits);
}

/** Shortens a long line to the part around its first term. */
function cutExcerpt(line: string, terms: string[]): string {
  const first = markTerms(line, terms).findIndex(Boolean);
  const start = Math.max(0, Math.min(first - 20, line.length - excerptLength));
  const end = start + excerptLength;
  return `${start > 0 ? "…" : ""}${line.slice(start, end)}${end < line.length ? "…" : ""}`;
}

/** Tells for each position of a text whether it lies in a term. */
function markTerms(text: string, terms: string[]): boolean[] {
  const lower = text.toLowerCase();
  const marked = new Array<boolean>(text.length).fill(false);
  for (const term of terms) {
    for (let at = lower.indexOf(term); at >= 0; at = lower.indexOf(term, at + 1)) {
      marked.fill(true, at, at + term.length);
    }
  }
  return marked;
}

/** A part of a text that either matches the query or does not. */
export interface Piece {
  start: number;
  text: string;
  matches: boolean;
}

/** Splits a text into the parts that match the terms and those between them. */
export function splitMatches(text: string, terms: string[]): Piece[] {
  const pieces: Piece[] = [];
  markTerms(text, terms).forEach((matches, at) => {
    const last = pieces.at(-1);
    if (last?.matches === matches) {
      last.text += text.charAt(at);
    } else {
      pieces.push({ start: at, text: text.charAt(at), matches });
    }
  });
  return pieces;
}
