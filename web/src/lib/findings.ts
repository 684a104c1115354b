import type { FieldMarks, Finding, FormData } from "../api/types";
import { isSameValue } from "./form";
import { valueAt } from "./typing";

// Adjusts the findings of a form, which are the errors, warnings and notes that the server's live check returns.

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

/** Whether a finding says from which record the server completes an empty cell. It is shown in that cell. */
export const isKnownCell = (f: Finding) => f.code === "form.known";
