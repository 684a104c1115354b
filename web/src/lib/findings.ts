import { useEffect, useRef } from "react";
import type { FieldMarks, Finding, FormData } from "../api/types";
import { isSameValue } from "./form";

type Node = Record<string, unknown> | unknown[];

const isNode = (v: unknown): v is Node => typeof v === "object" && v !== null;

function valueAt(form: unknown, path: string[]): unknown {
  return path.reduce<unknown>((at, key) => (isNode(at) ? (at as Record<string, unknown>)[key] : undefined), form);
}

function withValue(at: unknown, path: string[], value: unknown): unknown {
  const [key, ...rest] = path;
  if (key === undefined) {
    return value;
  }
  const copy = Array.isArray(at) ? [...at] : { ...(isNode(at) ? at : {}) };
  const of = copy as Record<string, unknown>;
  of[key] = withValue(of[key], rest, value);
  return copy;
}

const same = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

/** Drops the blocking findings on fields that have changed since the check ran. */
export function currentFindings(findings: Finding[], judged: FormData | undefined, form: FormData): Finding[] {
  const changed = (path: string[]) => !same(valueAt(judged, path), valueAt(form, path));
  return findings.filter((f) => !(f.level === "block" && !f.stops && f.field && changed(f.field.split("."))));
}

/**
 * Returns the findings of a form that the user has not tried to send yet. Those about empty fields give way to one for each field that
 * the server misses, so that the count of what is missing agrees with the fields marked 必填.
 */
export function withMissingFields(findings: Finding[], marks: FieldMarks | undefined, form: FormData): Finding[] {
  const isStillEmpty = ({ field = "" }: Finding) => isSameValue(valueAt(form, field.split(".")), undefined);
  const missing = (marks?.missing ?? []).filter(isStillEmpty);
  const isAboutMissing = (f: Finding) =>
    f.level === "block" && !f.stops && !f.instead && missing.some((m) => `${m.field}.`.startsWith(`${f.field}.`));

  return [...findings.filter((f) => !isAboutMissing(f)), ...missing];
}

/**
 * Whether a finding only says that something has not been filled in yet, so that it is no error before the user tries to send the
 * form. A warning is shown as soon as anything is typed.
 */
export function isPremature(f: Finding, form: FormData, isTyped: boolean): boolean {
  if (f.level === "ok" || f.stops || f.instead) {
    return false;
  }
  const isEmpty = f.field ? isSameValue(form[f.field.split(".")[0] ?? ""], undefined) : false;
  if (f.level === "warn") {
    return isEmpty && !isTyped;
  }
  return f.code === "form.missing";
}

/** Drops the server's errors on fields that have changed since they were sent. */
export function stillRefused<T extends { path: string }>(
  refused: T[],
  sent: FormData | undefined,
  form: FormData,
): T[] {
  return refused.filter(({ path }) => {
    const [part, field] = path.split(".");
    return part !== "form" || field === undefined || same(sent?.[field], form[field]);
  });
}

/**
 * Applies the values that the check suggests to fields that are empty or still hold the previous suggestion. Values
 * that the user entered or cleared stay.
 */
export function applySuggestions(
  form: FormData,
  proposed: Record<string, unknown>,
  last: Record<string, unknown>,
): FormData {
  let filled: unknown = form;
  for (const [field, value] of Object.entries(proposed)) {
    const path = field.split(".");
    const now = valueAt(form, path);
    const free = now === undefined || (field in last && same(now, last[field]));
    if (free && !same(now, value)) {
      filled = withValue(filled, path, value);
    }
  }
  return filled as FormData;
}

/** Applies suggestions as they arrive. They also replace `defaults`, the values that nobody has chosen. */
export function useSuggestions(
  proposed: Record<string, unknown> | undefined,
  form: FormData,
  onChange: (form: FormData) => void,
  defaults?: FormData,
) {
  const last = useRef<Record<string, unknown>>({});
  useEffect(() => {
    if (!proposed) {
      return;
    }
    const filled = applySuggestions(form, proposed, { ...defaults, ...last.current });
    last.current = { ...last.current, ...proposed };
    if (filled !== form) {
      onChange(filled);
    }
  }, [proposed, form, onChange, defaults]);
}
