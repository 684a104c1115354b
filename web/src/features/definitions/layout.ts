// The form of a draft as the server will publish it (procedure/flow/published.go), for the preview.
import type { FieldSchema, FormHints } from "../../lib/form";
import { fieldOf, placeOf } from "./order";
import type { Definition, Field, Test } from "./types";

function schemaOf(f: Field): FieldSchema {
  const types: Partial<Record<Field["type"], FieldSchema>> = {
    number: { type: "integer" },
    money: { type: "integer" },
    date: { format: "date" },
    yes: { type: "boolean" },
    units: { type: "array", items: { type: "string" }, uniqueItems: true } as FieldSchema,
    choice: { oneOf: (f.choices ?? []).map((c) => ({ const: c.title, title: c.title })) },
  };
  return { title: f.title, description: f.help, type: "string", ...types[f.type] };
}

function widgetOf({ type, level }: Field): string | undefined {
  const widgets: Partial<Record<Field["type"], string>> = {
    long: "textarea",
    money: "money",
    date: "date",
    unit: `unit:${level}`,
    units: `units:${level}`,
  };
  return widgets[type];
}

export function layoutOf(d: Definition): { schema: FieldSchema; ui: FormHints } {
  const wanted = (t: Test) => {
    const choices = fieldOf(d, t.of)?.choices;
    const holds = choices?.filter((c) => Boolean(t.is?.some((v) => v === c.title || v === c.group)) !== Boolean(t.not));
    return holds?.map((c) => c.title) ?? true;
  };
  const byField = <T>(of: (f: Field) => T | undefined) =>
    Object.fromEntries(d.form.flatMap((f) => (of(f) === undefined ? [] : [[f.name, of(f) as T]])));
  const sectionOf = (f: Field) => placeOf(d, f.at)?.line.ask?.title ?? d.name;
  return {
    schema: {
      type: "object",
      title: d.name,
      properties: byField(schemaOf),
      required: d.form.filter((f) => !f.optional && f.type !== "yes").map((f) => f.name),
    },
    ui: {
      sections: [...new Set(d.form.map(sectionOf))].map((title) => ({
        title,
        fields: d.form.filter((f) => sectionOf(f) === title).map((f) => f.name),
      })),
      widgets: byField(widgetOf),
      when: byField((f) => f.when && Object.fromEntries(f.when.map((t) => [t.of, wanted(t)]))),
    },
  };
}
