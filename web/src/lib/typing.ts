// What a person has typed into a form is kept apart from what the server proposes, so that only the first reaches a draft.
import type { FormData } from "../api/types";
import { isEmpty } from "./form";

/** Values that the server's check proposes, by their dotted path. */
export type Proposals = Record<string, unknown>;

export interface Typing {
  /** The fields that the user has changed. One that was emptied is undefined. */
  typed: FormData;
  proposed: Proposals;
  /** The paths at which the user has changed or emptied a proposal. None is shown there again. */
  declined?: string[];
  /** Fields whose given value lies too early by now. The form shows a proposal in its place, or nothing. */
  outdated?: string[];
  /** Days from a draft that did not tell typed values from proposed ones. They wait for the first check. */
  doubtful?: FormData;
}

/** What a form holds before anybody types. */
export interface Blank {
  /** Values that a proposal leaves alone, such as those of the case. */
  given?: FormData;
  /** Values that a proposal replaces. */
  defaults?: FormData;
}

type Node = Record<string, unknown>;

const isNode = (value: unknown): value is Node => typeof value === "object" && value !== null;

export function valueAt(form: unknown, path: string[]): unknown {
  return path.reduce<unknown>((at, key) => (isNode(at) ? at[key] : undefined), form);
}

function withValue(at: unknown, path: string[], value: unknown): unknown {
  const [key, ...rest] = path;
  if (key === undefined) {
    return value;
  }

  const copy = (Array.isArray(at) ? [...at] : { ...(at as Node) }) as Node;
  copy[key] = withValue(copy[key], rest, value);
  return copy;
}

/** Whether two values are equal, whatever the order of their members. A blank differs from 0, false and an empty list. */
function isEqual(a: unknown, b: unknown): boolean {
  if (!isNode(a) || !isNode(b)) {
    return a === b;
  }
  if (Array.isArray(a) !== Array.isArray(b) || a.length !== b.length) {
    return false;
  }
  return Object.keys({ ...a, ...b }).every((key) => isEqual(a[key], b[key]));
}

/** Returns the fields of `after` that differ from `before`. One that `after` lacks is undefined. */
export function changedFields(before: FormData, after: FormData): FormData {
  const changed = Object.keys({ ...before, ...after }).filter((field) => !isEqual(before[field], after[field]));
  return Object.fromEntries(changed.map((field) => [field, after[field]]));
}

/** Returns the values that a proposal leaves alone: the typed ones, and the given ones that are not outdated. */
function chosenValues({ typed, outdated = [] }: Typing, given: FormData = {}): FormData {
  const current = Object.entries(given).filter(([field]) => !outdated.includes(field));
  return { ...Object.fromEntries(current), ...typed };
}

/** Whether the row that a dotted path leads into exists. It may have been removed. */
function hasPlace(form: FormData, name: string): boolean {
  return isNode(valueAt(form, name.split(".").slice(0, -1)));
}

/** Returns the paths at which a proposal is shown: those that are empty or hold a default, and are not declined. */
function shownProposals(typing: Typing, { given, defaults }: Blank): string[] {
  const chosen = chosenValues(typing, given);
  const form = { ...defaults, ...chosen };

  return Object.keys(typing.proposed).filter((name) => {
    const isFree = valueAt(chosen, name.split(".")) === undefined && !typing.declined?.includes(name);
    return isFree && hasPlace(form, name);
  });
}

/** Returns the form as it is shown and sent. */
export function shownForm(typing: Typing, blank: Blank): FormData {
  let form: unknown = { ...blank.defaults, ...chosenValues(typing, blank.given) };
  for (const name of shownProposals(typing, blank)) {
    form = withValue(form, name.split("."), typing.proposed[name]);
  }
  return form as FormData;
}

/** Takes what differs between the shown form and `next` as typed. A proposal that the user has left alone stays a proposal. */
export function afterEdit(typing: Typing, blank: Blank, next: FormData): Typing {
  const shown = shownForm(typing, blank);
  const isUntouched = (name: string) => isEqual(valueAt(shown, name.split(".")), valueAt(next, name.split(".")));

  // The form library gives a required list that is absent an empty one, which nobody has typed.
  const isFilledIn = (field: string) => shown[field] === undefined && isEqual(next[field], []);
  let changed = Object.fromEntries(Object.entries(changedFields(shown, next)).filter(([field]) => !isFilledIn(field)));
  for (const name of shownProposals(typing, blank).filter(isUntouched)) {
    const path = name.split(".");
    if (valueAt(changed, path) !== undefined) {
      changed = withValue(changed, path, undefined) as FormData;
    }
  }

  const touched = Object.keys(typing.proposed).filter((name) => !isUntouched(name));
  return {
    ...typing,
    typed: { ...typing.typed, ...changed },
    declined: [...new Set([...(typing.declined ?? []), ...touched])].filter((name) => hasPlace(next, name)),
    proposed: Object.fromEntries(Object.entries(typing.proposed).filter(([name]) => isUntouched(name))),
  };
}

/**
 * Adds the proposals of a check. Earlier ones stay, because some checks propose only for an empty field. A doubtful day
 * for which nothing is proposed must have been typed.
 */
export function afterCheck(typing: Typing, proposals: Proposals): Typing {
  const proposed = { ...typing.proposed, ...proposals };
  if (!typing.doubtful) {
    return isEqual(proposed, typing.proposed) ? typing : { ...typing, proposed };
  }

  const typedDays = Object.entries(typing.doubtful).filter(([field]) => !(field in proposed));
  return { ...typing, typed: { ...Object.fromEntries(typedDays), ...typing.typed }, proposed, doubtful: undefined };
}

/** Adds the fields that a check calls outdated. Earlier ones stay, because the next check sees their replacements. */
export function withOutdated(typing: Typing, fields: string[]): Typing {
  const known = typing.outdated ?? [];
  const added = fields.filter((field) => !known.includes(field));
  return added.length === 0 ? typing : { ...typing, outdated: [...known, ...added] };
}

/** Whether a value holds a day, at any depth. */
export function holdsDay(value: unknown): boolean {
  return /"\d{4}-\d\d-\d\d/.test(JSON.stringify([value]));
}

/** Drops the proposed days. The other proposals stay, so that a form sent before the next check does not lack them. */
export function onAnotherDay(typing: Typing): Typing {
  const lasting = Object.entries(typing.proposed).filter(([, value]) => !holdsDay(value));
  return { ...typing, proposed: Object.fromEntries(lasting), outdated: undefined };
}

/** Begins with values that were all typed. */
export function typingOf(typed: FormData): Typing {
  return { typed, proposed: {} };
}

/** Returns what the server keeps of a filing: the typed fields among those that are sent, and null for an emptied proposal. */
export function draftOfFiling({ typed, declined = [] }: Typing, sent: FormData): FormData {
  let draft = Object.fromEntries(Object.entries(typed).filter(([field]) => field in sent));
  for (const name of declined) {
    const path = name.split(".");
    if (isEmpty(valueAt(typed, path)) && hasPlace(draft, name)) {
      draft = withValue(draft, path, null) as FormData;
    }
  }
  return draft;
}

function pathsOfNulls(value: unknown, path: string[] = []): string[][] {
  if (!isNode(value)) {
    return value === null ? [path] : [];
  }
  return Object.entries(value).flatMap(([key, member]) => pathsOfNulls(member, [...path, key]));
}

/** Begins with what the server has kept of a filing. See draftOfFiling. */
export function typingOfFiling(draft: FormData): Typing {
  const emptied = pathsOfNulls(draft);
  const typed = emptied.reduce((form, path) => withValue(form, path, undefined) as FormData, draft);
  return { ...typingOf(typed), declined: emptied.map((path) => path.join(".")) };
}

/** Begins with a draft of an earlier release, which stored proposed values like typed ones. */
export function typingOfMixedDraft(values: FormData, given: FormData = {}): Typing {
  const mayBeProposedDay = ([field, value]: [string, unknown]) =>
    given[field] === undefined && typeof value === "string" && /^\d{4}-\d\d-\d\d($|[T ]\d)/.test(value);

  const entries = Object.entries(values);
  return {
    typed: Object.fromEntries(entries.filter((entry) => !mayBeProposedDay(entry))),
    proposed: {},
    doubtful: Object.fromEntries(entries.filter(mayBeProposedDay)),
  };
}
