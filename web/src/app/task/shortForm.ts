import { type FieldSchema, type FormHints, isAsked, sectionsOf } from "../../lib/form";

type Kind = "text" | "textarea" | "date" | "money" | "number" | "boolean" | "one" | "many" | "computed";

/** A field that the task page can draw. */
export interface ShortField {
  name: string;
  kind: Kind;
  schema: FieldSchema;
}

/** A form with more fields than these, not counting those that an answer brings in, is easier to fill in by sections. */
const mostFields = 8;

const byWidget: Record<string, Kind> = {
  id: "text",
  account: "text",
  textarea: "textarea",
  date: "date",
  money: "money",
  decimal: "number",
};
const byType: Record<string, Kind> = { string: "text", integer: "number", boolean: "boolean" };

function kindOf(name: string, schema: FieldSchema, hints: FormHints): Kind | undefined {
  const widget = hints.widgets?.[name];
  if (hints.computed?.[name] !== undefined) {
    return "computed";
  }
  if (schema.readOnly) {
    return undefined;
  }
  if (widget) {
    return byWidget[widget];
  }
  if (schema.oneOf || schema.items?.oneOf) {
    return schema.oneOf ? "one" : "many";
  }
  if (schema.format === "date") {
    return "date";
  }
  return schema.enum ? undefined : byType[schema.type ?? ""];
}

/** The fields that are asked for now, in their order. Undefined if there are too many, or if one needs a control of the console. */
export function shortFieldsOf(
  schema: FieldSchema,
  hints: FormHints,
  form: Record<string, unknown>,
): ShortField[] | undefined {
  const names = sectionsOf(schema, hints)
    .flatMap((section) => section.fields)
    .filter((name) => isAsked(name, form, hints) && !hints.settled?.includes(name));
  const fields = names.flatMap((name) => {
    const own = schema.properties?.[name] ?? {};
    const kind = kindOf(name, own, hints);
    return kind ? [{ name, kind, schema: own }] : [];
  });
  const always = names.filter((name) => !hints.when?.[name]);
  return fields.length === names.length && always.length <= mostFields ? fields : undefined;
}
