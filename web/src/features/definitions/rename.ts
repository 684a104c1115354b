// Renames a procedure, including where its name appears in its titles, letters and registers.
import type { Definition } from "./types";

/** The short names by which a template's texts refer to their subject, by template. */
const shortNames: Record<string, string[]> = {
  claim: ["经费报销"],
  expenses: ["经费报销"],
  lift: ["加装电梯"],
  subsistence: ["低保"],
};

/** The phrases of the leave template (请假) that apply only to leave, with their replacements for other subjects. */
const leavePhrases: Record<string, string> = {
  准假: "批准",
  假期已满: "已到期",
  假期结束: "期满",
  销假: "结束",
  不休了: "不再需要",
  "，没有休假": "",
  "，未休假": "",
};

const withoutLeavePhrases = (text: string) =>
  text.replace(new RegExp(Object.keys(leavePhrases).join("|"), "g"), (found) => leavePhrases[found] ?? found);

const textKeys = "title text does label said why phase help undated question effect".split(" ");

/** These quote the law, or hold values that conditions and other procedures refer to. */
const keptKeys = ["basis", "choices", "set", "take"];

/** What is known of a procedure beside its definition. */
export interface Origin {
  template?: { name: string; summary: string };
  /** A published procedure keeps its registers, which may have rows. */
  isPublished: boolean;
}

/** Returns a name as it stands in a sentence: 困难补助 for 困难补助申请. */
const matterOf = (name: string) =>
  name
    .replace(/[{}]/g, "")
    .trim()
    .replace(/^(.{2,})(申请|审批)$/, "$1");

/** Returns the words of d that a new name replaces. */
function formerWords(d: Definition, name: string, { template }: Origin): string[] {
  const ofTemplate = template ? [template.name, ...(shortNames[d.template ?? ""] ?? [])] : [];
  // The words of 加装电梯 are still true of 老旧小区加装电梯.
  const isSameMatter = ofTemplate.some((word) => matterOf(name).endsWith(matterOf(word)));
  const own = ofTemplate.includes(d.name) ? [] : [matterOf(d.name)];
  return [...own, ...(isSameMatter ? [] : ofTemplate)].filter((word) => word.length > 1);
}

/** Replaces words in a text, but not in its variables or the titles of laws. 临时救助金 becomes 助学金, with one 金. */
function replaceWords(text: string, words: string[], matter: string): string {
  const suffix = /[金费贴款]$/.test(matter) ? "(?:金(?!额))?" : "";
  // The new name is matched too, so that an old one inside it stays.
  const longestFirst = [...words, matter].sort((a, b) => b.length - a.length);
  const patterns = longestFirst.map((word) => word.replace(/[\\^$.*+?()[\]|]/g, "\\$&") + suffix);
  const pattern = new RegExp(["\\{[^{}]*\\}", "《[^》]*》", ...patterns].join("|"), "g");
  return text.replace(pattern, (found) => (/^[{《]/.test(found) ? found : matter));
}

/** Returns a copy of a part of a definition in which change has been applied to every string. */
function mapTexts(value: unknown, change: (text: string, key: string) => string, key = ""): unknown {
  if (typeof value === "string") {
    return change(value, key);
  }
  if (!value || typeof value !== "object" || keptKeys.includes(key)) {
    return value;
  }
  if (Array.isArray(value)) {
    return value.map((item) => mapTexts(item, change, key));
  }
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, mapTexts(item, change, name)]));
}

/** Returns d under a new name, without the description of its template. */
export function renamed(d: Definition, name: string, origin: Origin): Definition {
  const matter = matterOf(name);
  if (matter.length < 2 || name === d.name) {
    return { ...d, name };
  }
  const words = formerWords(d, name, origin);
  const keys = origin.isPublished ? textKeys : [...textKeys, "register"];
  const isNoLongerLeave = d.template === "leave" && !/[假休]/.test(matter);
  const reword = (text: string) => replaceWords(isNoLongerLeave ? withoutLeavePhrases(text) : text, words, matter);
  const change = (text: string, key: string) => (keys.includes(key) ? reword(text) : text);
  const next = mapTexts(d, change) as Definition;
  // A title that is only a field would not tell the holder of a task what is asked for.
  const needsName = !origin.isPublished && /^\{[^{}]*\}$/.test(d.title);
  return {
    ...next,
    name,
    title: needsName ? `${matter}：${d.title}` : next.title,
    summary: d.summary === origin.template?.summary ? "" : replaceWords(d.summary, words, matter),
  };
}
