import type { Finding } from "../../api/types";
import { type FieldSchema, type FormHints, isAsked, isEmpty, isSameValue, sectionsOf } from "../../lib/form";

/** More fields than these from earlier steps are folded. */
const mostUnfolded = 4;

/**
 * The sections of a form with the fields that it draws. The fields that a task's stage asks for come first. Those that earlier steps
 * have filled in follow them in `main` if they are few, and are otherwise returned as `earlier`, to be folded.
 */
export function arrangeSections(
  schema: FieldSchema,
  ui: FormHints,
  form: Record<string, unknown>,
  findings: Finding[] = [],
) {
  const awaitsFinding = (field: string) => {
    const codes = ui.after_finding?.[field];
    return codes && isEmpty(form[field]) && !findings.some((f) => codes.includes(f.code) && !f.stops);
  };
  const isDrawn = (f: string) => isAsked(f, form, ui) && !ui.settled?.includes(f) && ui.widgets?.[f] !== "none";
  const pick = (part: string, isWanted: (field: string) => boolean) =>
    sectionsOf(schema, ui)
      .map((s) => ({
        ...s,
        key: part + s.title,
        fields: s.fields.filter((f) => isDrawn(f) && !awaitsFinding(f) && isWanted(f)),
      }))
      .filter((s) => s.fields.length > 0);
  const fresh = pick("fresh", (f) => Boolean(ui.fresh?.includes(f)));
  const others = pick("", (f) => !ui.fresh?.includes(f));
  if (fresh.length > 0 && others.flatMap((s) => s.fields).length > mostUnfolded) {
    return { main: fresh, earlier: others };
  }
  const inSection = (title: string) => others.find((s) => s.title === title)?.fields ?? [];
  const joined = fresh.map((s) => ({ ...s, fields: [...s.fields, ...inSection(s.title)] }));
  return { main: [...joined, ...others.filter((s) => !fresh.some((f) => f.title === s.title))], earlier: [] };
}

/** Whether one of the fields has a value other than its default. An object whose members are all empty has none. */
export function isFilledIn(fields: string[], schema: FieldSchema, form: Record<string, unknown>): boolean {
  return fields.some((f) => form[f] !== undefined && !isSameValue(form[f], schema.properties?.[f]?.default));
}
