// The form of a draft as the server will publish it (internal/procedure/flow/published.go), for the preview.
import type { FieldSchema, FormHints } from "../../lib/form";
import { methodOf, methodWords } from "./computed";
import { fieldOf, placeOf } from "./order";
import type { Definition, Field, Test } from "./types";

function schemaOf(f: Field): FieldSchema {
  const oneOf = (f.choices ?? []).map((c) => ({ const: c.title, title: c.title }));
  const types: Partial<Record<Field["type"], FieldSchema>> = {
    number: { type: "integer", places: f.places, unit: f.unit },
    money: { type: "integer" },
    date: { format: "date" },
    yes: { type: "boolean" },
    units: { type: "array", items: { type: "string" }, uniqueItems: true } as FieldSchema,
    file: { type: "array", items: { type: "string" }, uniqueItems: true, maxItems: f.most || 10 } as FieldSchema,
    choice: { oneOf },
    choices: { type: "array", items: { type: "string", oneOf }, uniqueItems: true } as FieldSchema,
    rows: f.columns && { type: "array", items: objectOf(f.columns), maxItems: f.most || 20 },
  };
  return { title: f.title, description: f.help, type: "string", ...types[f.type] };
}

function objectOf(fields: Field[]): FieldSchema {
  return {
    type: "object",
    properties: Object.fromEntries(fields.map((f) => [f.name, schemaOf(f)])),
    required: fields.filter((f) => !f.optional && f.type !== "yes").map((f) => f.name),
  };
}

function widgetOf({ type, level, places, unit, least }: Field): string | undefined {
  const widgets: Partial<Record<Field["type"], string>> = {
    long: "textarea",
    money: "money",
    number: places || unit || least ? "decimal" : undefined,
    id: "id",
    account: "account",
    file: "file",
    rows: "table",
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
  const byField = <T>(of: (f: Field) => T | undefined, fields = d.form) =>
    Object.fromEntries(fields.flatMap((f) => (of(f) === undefined ? [] : [[f.name, of(f) as T]])));
  const columns = d.form.flatMap((f) => (f.columns ?? []).map((c) => ({ ...c, name: `${f.name}.${c.name}` })));
  const sectionOf = (f: Field) => placeOf(d, f.at)?.line.ask?.title ?? d.name;
  return {
    schema: { ...objectOf(d.form), title: d.name },
    ui: {
      sections: [...new Set(d.form.map(sectionOf))].map((title) => ({
        title,
        fields: d.form.filter((f) => sectionOf(f) === title).map((f) => f.name),
      })),
      widgets: byField(widgetOf, [...d.form, ...columns]),
      computed: byField((f) => f.computed && `${methodWords[methodOf(f.computed)]}。预览时不计算。`),
      when: byField((f) => f.when && Object.fromEntries(f.when.map((t) => [t.of, wanted(t)]))),
    },
  };
}
