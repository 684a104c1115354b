import type { ItemChange, ListEntry, ListItem } from "../../api/types";
import { changesOf } from "./changes";

// Helpers for the unpublished draft of a district's work list, which says what may be asked of communities.

/** Splits typed keywords where the server splits those of a spreadsheet. */
export const splitKeywords = (text: string) => text.split(/[、，,；;/|\s]+/).filter(Boolean);

/** Why typed keywords would be refused; empty if they would not. */
export function keywordFault(text: string): string {
  const words = splitKeywords(text);
  const short = words.find((w) => [...w].length < 2);
  if (short) {
    return `「${short}」过短，每个词至少两个字`;
  }
  return words.length > 20 ? "最多 20 个" : "";
}

/** The editable fields of an item. */
export function entryOf(item: ListItem): ListEntry {
  const { no, title, kind, department, part, frequency, basis, keywords, valid_until } = item;
  return { no, title, kind: kind as ListEntry["kind"], department, part, frequency, basis, keywords, valid_until };
}

function itemOf(e: ListEntry): ListItem {
  const { no = "", department = "", part = "", frequency = "", basis = "" } = e;
  return { ...e, no, department, part, frequency, basis };
}

/** What publishing the draft would add, change and remove. */
export function draftChanges(base: ListEntry[], draft: ListEntry[]): ItemChange[] {
  const changes: ItemChange[] = [];
  for (const now of draft.map(itemOf)) {
    const old = base.find((e) => e.no === now.no);
    if (!old) {
      changes.push({ op: "add", no: "", new: now });
    } else if (changesOf(itemOf(old), now).length > 0) {
      changes.push({ op: "change", no: now.no, old: itemOf(old), new: now });
    }
  }
  const gone = base.filter((e) => !draft.some((d) => d.no === e.no)).map(itemOf);
  return [...changes, ...gone.map((old): ItemChange => ({ op: "remove", no: old.no, old }))];
}

/** Applies the changes of a draft to a newer version of the list, so that a colleague's changes are kept too. */
export function rebase(changes: ItemChange[], newer: ListEntry[]): ListEntry[] {
  const kept = newer.flatMap((e) => {
    const change = changes.find((c) => c.op !== "add" && c.no === e.no);
    return change ? (change.new ? [entryOf(change.new)] : []) : [e];
  });
  const added = changes.flatMap((c) =>
    c.new && !newer.some((e) => e.no === c.no) ? [{ ...entryOf(c.new), no: "" }] : [],
  );
  return [...kept, ...added.filter((a) => !kept.some((e) => e.kind === a.kind && e.title === a.title))];
}
