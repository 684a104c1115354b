import { useEffect, useState } from "react";
import type { Attachment } from "../../../api/types";
import { storeDraft } from "../../../lib/unsentDrafts";
import type { Entry, EntryInput, Item } from "./api";
import { answerNames, applicationOf, type Scope } from "./application";

// What the office has typed on the sheet and not yet sent. It is kept in the browser's tab.

/** The result of one application. Without an answer, nothing is recorded. */
export interface Typed {
  answer?: EntryInput["answer"];
  opinion: string;
  set: Partial<Scope>;
  /** What was typed for the other answers, which comes back with them. */
  others?: Partial<Record<EntryInput["answer"], string>>;
}

/** Returns a result with another answer. Conditions and reasons belong to the answer for which they were typed. */
export function withAnswer(typed: Typed, answer: Typed["answer"]): Typed {
  const others = typed.answer ? { ...typed.others, [typed.answer]: typed.opinion } : typed.others;
  return { ...typed, answer, opinion: (answer && others?.[answer]) ?? "", others };
}

export interface Draft {
  day: string;
  minutes: Attachment[];
  /** Whether the results that wait for the convenor get this day and these minutes too. */
  redates: boolean;
  /** The numbers of the applications that are left off the agenda. */
  leftOut: string[];
  rows: Record<string, Typed>;
}

export const emptyDraft: Draft = { day: "", minutes: [], redates: false, leftOut: [], rows: {} };

/**
 * Returns a draft with only the rows of the applications that are left. Once a result has been sent and no row has one
 * to send, the meeting is over, and its day, its minutes and its agenda are forgotten.
 */
export function afterSending(draft: Draft, left: string[]): Draft {
  const rows = Object.entries(draft.rows).filter(([number]) => left.includes(number));
  const hasShrunk = rows.length < Object.keys(draft.rows).length;
  const hasMore = rows.some(([number, typed]) => typed.answer && !draft.leftOut.includes(number));
  return hasShrunk && !hasMore ? emptyDraft : { ...draft, rows: Object.fromEntries(rows) };
}

export function useDraft(user: string, numbers: string[]) {
  const key = `meeting:${user}`;
  const [draft, setDraft] = useState(() => {
    const stored: Draft = { ...emptyDraft, ...JSON.parse(sessionStorage.getItem(key) ?? "{}") };
    return afterSending(stored, numbers);
  });
  useEffect(() => storeDraft(key, JSON.stringify(draft)), [key, draft]);
  return [draft, setDraft] as const;
}

/** Returns an application's entry, unless that has become void. */
export const liveEntry = ({ entry }: Item) => (entry?.state === "void" ? undefined : entry);

/** Returns what the row of an application shows: what is typed, or else what was entered. */
export function resultOf(item: Item, draft: Draft): Typed {
  const entry = liveEntry(item);
  return (
    draft.rows[item.number] ?? {
      answer: entry?.answer as Typed["answer"],
      opinion: entry?.opinion ?? "",
      set: (entry?.form ?? {}) as Partial<Scope>,
    }
  );
}

/** Returns the scope that a result admits, with the way in which the communities report. */
export function scopeOf(item: Item, { answer, set }: Typed): Scope {
  const scope = { ...applicationOf(item), ...(answer === "agree_if" ? set : {}) };
  const reports = set.reports ?? item.reports;
  return { ...scope, reports: scope.term === "long_term" && reports === "final" ? "none" : reports };
}

const digestsOf = (files: Attachment[]) => files.map((f) => f.sha256).sort();

/** Whether an entry has another day or other minutes than those at the head of the sheet. */
export function isOfOtherMeeting(entry: Entry, draft: Draft): boolean {
  return entry.day !== draft.day || String(digestsOf(entry.minutes)) !== String(digestsOf(draft.minutes));
}

/** Returns the day and the minutes with which a result is sent. One that waits keeps its own, unless the user says so. */
export function meetingOf(item: Item, draft: Draft): Pick<Draft, "day" | "minutes"> {
  const entry = liveEntry(item);
  const keepsOwn = !draft.day || (entry?.state === "waiting" && !draft.redates);
  return entry && keepsOwn ? entry : draft;
}

/** Whether a result would keep the minutes, and has none. A deferral keeps none. */
export function lacksMinutes(item: Item, draft: Draft): boolean {
  const { answer } = resultOf(item, draft);
  return Boolean(answer) && answer !== "deferred" && meetingOf(item, draft).minutes.length === 0;
}

/** Whether the row of an application has something to send. */
export function isUnsent(item: Item, draft: Draft): boolean {
  const [entry, typed] = [liveEntry(item), draft.rows[item.number]];
  if (item.why_not || (!entry && draft.leftOut.includes(item.number))) {
    return false;
  }
  if (typed) {
    return Boolean(typed.answer || entry);
  }
  return entry?.state === "waiting" && draft.redates && Boolean(draft.day) && isOfOtherMeeting(entry, draft);
}

/** Returns what is missing in a result, or "". */
export function findGap(item: Item, typed: Typed): string {
  const scope = scopeOf(item, typed);
  if (typed.answer === "object" || typed.answer === "deferred") {
    return typed.opinion.trim() ? "" : `请填写${answerNames[typed.answer]}的理由`;
  }
  if (typed.answer !== "agree_if") {
    return "";
  }

  const gaps: [boolean, string][] = [
    [!typed.opinion.trim(), "请填写准入条件"],
    [scope.fen === null, "请填写每社区经费，无经费的填 0"],
    [scope.person_days === null, "请填写每社区工作量"],
    [!scope.start || (scope.term === "temporary" && !scope.end), "请填写起止日期"],
  ];
  return gaps.find(([isMissing]) => isMissing)?.[1] ?? "";
}

/** Returns the request for a result. It has only what the chosen answer shows, and only values that differ. */
export function inputOf(item: Item, answer: EntryInput["answer"], draft: Draft): EntryInput {
  const typed = resultOf(item, draft);
  const { day, minutes } = meetingOf(item, draft);
  const applied = new Map(Object.entries(applicationOf(item)));
  const set = Object.entries(scopeOf(item, typed)).filter(
    ([field, value]) => field === "reports" || JSON.stringify(value) !== JSON.stringify(applied.get(field) ?? null),
  );
  return {
    day,
    answer,
    opinion: answer === "agree" ? undefined : typed.opinion,
    form: answer === "object" || answer === "deferred" ? undefined : Object.fromEntries(set),
    files: answer === "deferred" ? undefined : minutes.map((f) => f.id),
  };
}
