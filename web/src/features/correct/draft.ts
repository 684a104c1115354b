import type { Filing, FormData } from "../../api/types";
import { shortDay } from "../../lib/dates";
import { isAsked, isSameValue, linesOf, sectionsOf } from "../../lib/form";
import { postTitle } from "../../lib/names";
import type { CorrectableField, CorrectableOpinion, Preview, RightOpinion } from "./api";

// Helpers of the form that corrects a case. It can change form fields, and the comments (opinions) given with answers.

/** A field that can be chosen, with its present value as text. For an opinion, `field` is the id of its task. */
export interface Choice extends CorrectableField {
  text: string;
}

function toChoice({ task, step, title, text, files = [], day }: CorrectableOpinion): Choice {
  const parts = [day ? shortDay(day.is) : "", text, ...files.map((f) => f.name)];
  return { field: task, step, title, text: parts.join(" ").trim(), allowed: true };
}

/** Whether the form asks for a field, given its other values. Unlike in a task, it does not matter which stage asks. */
const applies = (field: string, form: FormData, { ui }: Filing) => isAsked(field, form, { when: ui.when });

/**
 * Groups the fields and opinions by the step at which they were entered, and keeps those in whose step, title or value every word of a
 * search occurs. What the user may correct comes first, among the steps and within each. Then come filled fields, in the order of the form.
 */
export function groupChoices(
  fields: CorrectableField[],
  opinions: CorrectableOpinion[],
  filing: Filing,
  form: FormData,
  search: string,
  unitName: (code: string) => string,
): { step: string; choices: Choice[] }[] {
  const words = search.toLowerCase().split(/\s+/);
  const order = sectionsOf(filing.schema, filing.ui).flatMap((s) => s.fields);
  const isFound = (c: Choice) => {
    const text = `${c.step} ${c.title} ${c.text} ${c.text.replaceAll(",", "")}`.toLowerCase();
    return words.every((word) => text.includes(word));
  };
  const countSheets = (field: string) => `${(filing.form[field] as unknown[]).length} 张`;
  const choices = linesOf(order, filing.schema, filing.ui, filing.form, unitName)
    .flatMap(({ field, text }) => fields.filter((f) => f.field === field).map((f) => ({ ...f, text })))
    .concat(opinions.map(toChoice))
    .filter((c) => (applies(c.field, form, filing) || Boolean(c.text)) && isFound(c))
    .map((c) => (c.text && filing.ui.widgets?.[c.field] === "marks" ? { ...c, text: countSheets(c.field) } : c))
    .sort((a, b) => Number(b.allowed) - Number(a.allowed) || Number(!a.text) - Number(!b.text));
  const isOwn = (group: { choices: Choice[] }) => Number(group.choices.some((c) => c.allowed));
  return [...new Set([...fields, ...opinions].map((f) => f.step))]
    .map((step) => ({ step, choices: choices.filter((c) => c.step === step) }))
    .filter((group) => group.choices.length > 0)
    .sort((a, b) => isOwn(b) - isOwn(a));
}

/** Groups the choices that are final by their refusal, so that each refusal is said once. */
export function groupRefusals(choices: Choice[]): { why: string; titles: string[] }[] {
  const final = choices.filter(isFinal);
  return [...new Set(final.map((c) => c.why_not ?? ""))].map((why) => ({
    why,
    titles: final.filter((c) => (c.why_not ?? "") === why).map((c) => c.title),
  }));
}

/** Whether neither the user nor another post may correct a field. */
export const isFinal = (choice: Choice) => !choice.allowed && !choice.owner;

/** Returns the opinions to send: those of `typed`, by task, that differ from the ones in force or name a wrong file. */
export function changedOpinions(opinions: CorrectableOpinion[], typed: Record<string, RightOpinion>): RightOpinion[] {
  return opinions.flatMap(({ task, text, day }) => {
    const right = typed[task];
    const isRedated = right?.day && right.day !== day?.is;
    const isChanged = right && (right.text.trim() !== text || right.wrong_files?.length || isRedated);
    return isChanged ? [{ ...right, text: right.text.trim() }] : [];
  });
}

/**
 * Returns the values to send: those of `typed` that differ from the form `before`, with null for an emptied field. A field that the form
 * no longer asks for is emptied, and one that it now asks for gets its default, as in a new form.
 */
export function changedValues(fields: CorrectableField[], filing: Filing, before: FormData, typed: FormData): FormData {
  const after = { ...before, ...typed };
  const values: FormData = {};
  for (const { field, allowed } of fields) {
    const lapses = allowed && applies(field, before, filing) && !applies(field, after, filing);
    const begins = allowed && !applies(field, before, filing) && applies(field, after, filing);
    const value = lapses ? undefined : after[field];
    const stored = begins ? filing.form[field] : before[field];
    if (!isSameValue(stored, value)) {
      values[field] = value ?? null;
    }
  }
  return values;
}

/** Whether a preview says anything that the user should read before the correction is sent. */
export function hasConsequences(p: Preview): boolean {
  return p.confirmers.length + p.notices.length > 0 || p.goes_back || p.findings.some((f) => f.level !== "ok");
}

/** Returns the words of the button that sends a correction. */
export function submitLabel(preview: Preview | undefined): string {
  const [first, ...others] = preview?.ok ? preview.confirmers : [];
  if (!first) {
    return "更正";
  }
  return `提交更正，送${postTitle(first.holder)}${others.length > 0 ? `等 ${others.length + 1} 方` : ""}确认`;
}
