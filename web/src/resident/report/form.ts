// What a form asks of a resident, and what is sent of it. The server is the judge (procedure/flow/intake.go).

import type { Field, PublicForm } from "./api";
import { plainCode } from "./code";

export type Values = Record<string, string | boolean>;

/** Words by the name of their field. */
export type Problems = Record<string, string>;

export interface Filled {
  asked: Field[];
  /** What stands in the fields that are asked, without the empty ones. */
  values: Values;
  /** The notice about personal data for what is filled in: a complaint has its own. */
  notice: PublicForm["notice"];
  /** What is chosen is an emergency. */
  urgent: boolean;
}

/** Goes through the fields in their order: one that is not asked says nothing to the tests of later ones, whatever was typed there. */
export function fill(form: PublicForm, typed: Values): Filled {
  const asked: Field[] = [];
  const values: Values = {};
  const words = new Map<string, string[]>();
  const hold = (tests: Field["when"]) =>
    (tests ?? []).every(
      (test) => (words.get(test.of) ?? []).some((word) => test.is?.includes(word)) !== Boolean(test.not),
    );
  for (const field of form.fields) {
    // Nobody is asked whether a telephone may be passed on that he has not given.
    const opens = form.fields.filter((f) => f.shared === field.name);
    if (!hold(field.when) || (opens.length > 0 && opens.every((f) => !given(form, f, typed)))) {
      continue;
    }
    asked.push(field);
    const value = given(form, field, typed);
    if (value) {
      values[field.name] = value;
      const group = field.choices?.find((c) => c.title === value)?.group;
      words.set(field.name, value === true ? ["yes"] : group ? [value, group] : [value]);
    }
  }
  const notice = form.complaint && hold(form.complaint.when) ? form.complaint.notice : form.notice;
  return { asked, values, notice, urgent: Boolean(form.urgent?.length) && hold(form.urgent) };
}

/** A draft may be older than the form: what can no longer be chosen is nothing. */
function given(form: PublicForm, field: Field, typed: Values): string | boolean {
  const value = typed[field.name];
  switch (field.type) {
    case "yes":
      return value === true;
    case "choice":
      return field.choices?.find((c) => c.title === value)?.title ?? "";
    case "unit":
      return (form.communities ?? []).find((c) => c.code === value)?.code ?? "";
    default:
      return typeof value === "string" ? value.trim() : "";
  }
}

/** Characters as the server counts them. */
export function lengthOf(text: string): number {
  return Array.from(text.trim()).length;
}

/** The usual slips, found before the pictures have gone over a slow line for nothing. */
export function check({ asked, values }: Pick<Filled, "asked" | "values">): Problems {
  const problems: Problems = {};
  for (const { name, title, type, optional, most } of asked) {
    const value = values[name];
    if (typeof value !== "string") {
      if (!optional && type !== "yes") {
        problems[name] = `请${type === "choice" || type === "unit" ? "选择" : "填写"}「${title}」。`;
      }
    } else if (most && lengthOf(value) > most) {
      problems[name] = `「${title}」最多 ${most} 字，现在是 ${lengthOf(value)} 字。`;
    } else if (type === "phone" && /^1(\d{0,9}|\d{11,})$/.test(plainCode(value))) {
      problems[name] = `手机号是 11 位，现在是 ${plainCode(value).length} 位。`;
    }
  }
  return problems;
}

/** The forms that an address leaves to choose from. A notice board outlives what it names: what is gone narrows nothing. */
export function offered(forms: PublicForm[], kind: string | null, community: string | null): PublicForm[] {
  const named = forms.filter((f) => f.kind === kind);
  const near = forms.filter((f) => f.communities?.some((c) => c.code === community));
  return [named, near].find((some) => some.length > 0) ?? forms;
}

/** Whether the first screen is about reporting a problem. It is until the forms say otherwise: the emergency numbers must not wait. */
export function takesReports(forms: PublicForm[] = []): boolean {
  return forms.length === 0 || forms.some((f) => !f.application);
}

/** What a report is called on this phone until the server has given it its title. */
export function titleOf(form: PublicForm, { asked, values }: Filled): string {
  const told = asked.filter((f) => (f.type === "choice" || f.type === "text") && !f.only?.length && values[f.name]);
  return (
    told
      .slice(0, 2)
      .map((f) => values[f.name])
      .join("：") || form.name
  );
}
