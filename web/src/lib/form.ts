import { longDay } from "./dates";
import { formatDecimal } from "./decimal";
import { formatYuan } from "./money";

/** The parts of a JSON Schema that application forms use. */
export interface FieldSchema {
  type?: string;
  title?: string;
  description?: string;
  format?: string;
  oneOf?: { const?: unknown; title?: string }[];
  enum?: unknown[];
  items?: FieldSchema;
  properties?: Record<string, FieldSchema>;
  required?: string[];
  default?: unknown;
  /** What a stored form means by omitting the field, if that is not the zero value. */
  whenAbsent?: unknown;
  maxLength?: number;
  readOnly?: boolean;
  /** Its value may appear in a notice or on a public page. */
  public?: boolean;
  minimum?: number;
  maximum?: number;
  maxItems?: number;
  /** The list is a set: its order means nothing. */
  uniqueItems?: boolean;
  /** Of a number whose value is an integer of its last decimal place. */
  places?: number;
  unit?: string;
}

/** The layout hints of a form, as in the procedure's ui.json. */
export interface FormHints {
  sections?: { title: string; fields: string[]; collapsed?: boolean; help?: string; line?: string; summary?: string }[];
  /** The stages whose tasks show their form without the summary of the case and its earlier changes. */
  form_only?: string[];
  /** By the title of a section, the stages at which it is seldom needed, and folded while it is empty. */
  collapsed_at?: Record<string, string[]>;
  /** What a field begins with, by the post of whoever fills it in. */
  by_role?: Record<string, Record<string, unknown>>;
  /**
   * By field. "none": another field's widget draws it. "hidden": it is sent with its default, and never shown. With
   * ":frameless" a widget brings its own label and errors.
   */
  widgets?: Record<string, string>;
  /** Widgets that replace those of `widgets` at a stage. */
  stage_widgets?: Record<string, Record<string, string>>;
  /** Fields that take any community of the district, not only the filer's own. */
  anywhere?: string[];
  /** The field that takes any community of the district once the case is filed. */
  movable?: string;
  /** Shows a field only when other fields have one of the named values; true means «filled in». */
  when?: Record<string, Record<string, unknown>>;
  /** The choices of a field that depend on another field. */
  choices?: Record<string, DependentChoices>;
  /** The district's values of the figures that `choices` needs. */
  figures?: Record<string, number>;
  /** Draws an empty field only while the check has a finding with one of these codes. */
  after_finding?: Record<string, string[]>;
  /** The first day of a range of dates, by the field of its last day. */
  follows?: Record<string, string>;
  /** Fields that are required whenever `when` shows them. Only the preview of a definition, which has no check, reads it. */
  needed?: string[];
  /** How each field that the server computes comes about, in words. */
  computed?: Record<string, string>;
  /** Values that have overtaken fields of a stored form, such as the size of a corrected roll. They are shown and never sent. */
  present?: Record<string, unknown>;
  /** Some computed field counts the cases of the same person. */
  counts?: boolean;
  /** Fields that later stages ask for. */
  later?: string[] | null;
  /** Fields that are sent as they stand: the stage cannot change them. */
  settled?: string[] | null;
  /** The fields that a task's stage asks for, or that a reviewer has disputed. They come before those that were filled in earlier. */
  fresh?: string[];
  /** What is attached to this form. */
  files?: string;
  /** The words of the button that files the form, and what follows, where they are not the usual ones. */
  submit?: string;
  after?: string;
}

interface DependentChoices {
  /** The field on which they depend. */
  by: string;
  /** The choices for each value of that field. The first is the usual one. */
  of: Record<string, unknown[]>;
  /** By choice, the figure that must not be 0 for it to be offered. */
  needs?: Record<string, string>;
}

interface FormSection {
  title: string;
  collapsed?: boolean;
  help?: string;
  /** What a folded section says in one line: {rule} stands for the words of the chosen option, up to a bracket. */
  line?: string;
  /** What the filled section says on the page of a case: see sumUpSection. */
  summary?: string;
  fields: string[];
}

export function lineOf(line: string, schema: FieldSchema, form: Record<string, unknown>): string {
  return line.replace(/\{(\w+)\}/g, (_, field: string) => {
    const chosen = schema.properties?.[field]?.oneOf?.find((o) => o.const === form[field]);
    return chosen?.title?.split("（")[0] ?? "";
  });
}

/** Assigns each field that is not hidden to exactly one section. Fields that no section lists come last. */
export function sectionsOf(schema: FieldSchema, hints: FormHints): FormSection[] {
  const all = Object.keys(schema.properties ?? {}).filter((field) => hints.widgets?.[field] !== "hidden");
  const sections = (hints.sections ?? []).map((s) => ({ ...s, fields: s.fields.filter((f) => all.includes(f)) }));
  const placed = new Set(sections.flatMap((s) => s.fields));
  const rest = all.filter((f) => !placed.has(f));
  if (rest.length > 0) {
    sections.push({ title: sections.length > 0 ? "其他" : (schema.title ?? "填写内容"), fields: rest });
  }
  return sections.filter((s) => s.fields.length > 0);
}

/** Whether a conditional field is shown, given the other values. A condition of null asks for an empty field. */
export function isAsked(field: string, form: Record<string, unknown>, hints: FormHints): boolean {
  const conditions = hints.when?.[field] ?? {};
  if (hints.later?.includes(field)) {
    return false;
  }
  return Object.entries(conditions).every(([other, wanted]) => {
    const value = form[other];
    if (wanted === null) {
      return isEmpty(value);
    }
    if (wanted === true) {
      return Boolean(value);
    }
    return Array.isArray(wanted) ? [value].flat().some((one) => wanted.includes(one)) : value === wanted;
  });
}

/** The choices of a field that fit the other values, or undefined if all do. */
export function fittingChoices(field: string, form: Record<string, unknown>, hints: FormHints): unknown[] | undefined {
  const choices = hints.choices?.[field];
  return choices?.of[String(form[choices.by])]?.filter((choice) => {
    const figure = choices.needs?.[String(choice)];
    return figure === undefined || Boolean(hints.figures?.[figure]);
  });
}

/** Returns `after` with the usual choice in each field whose choices depend on a value that has changed. */
export function withUsualChoices(
  before: Record<string, unknown>,
  after: Record<string, unknown>,
  hints: FormHints,
): Record<string, unknown> {
  const usual = Object.entries(hints.choices ?? {})
    .filter(([, { by }]) => before[by] !== after[by])
    .map(([field]) => [field, fittingChoices(field, after, hints)?.[0] ?? after[field]]);
  return { ...after, ...Object.fromEntries(usual) };
}

/** The fields that the user can fill in now. The server's check is asked which of them it requires. */
export function fieldsToMark(schema: FieldSchema, hints: FormHints, form: Record<string, unknown>): string[] {
  const isTyped = (field: string) => hints.widgets?.[field] !== "hidden" && hints.computed?.[field] === undefined;
  return Object.keys(schema.properties ?? {}).filter(
    (field) => isTyped(field) && isAsked(field, form, hints) && !hints.settled?.includes(field),
  );
}

/** Formats a field's value for display. Widgets of nested fields are looked up by dotted path. */
export function valueText(
  schema: FieldSchema,
  value: unknown,
  field: string,
  widgets: Record<string, string>,
  unitName: (code: string) => string,
): string {
  const widget = widgets[field];
  if (value === undefined || value === null || value === "") {
    return "";
  }
  if (widget === "money" && typeof value === "number") {
    return `${formatYuan(value)} 元`;
  }
  if (widget === "decimal" && typeof value === "number") {
    return `${formatDecimal(value, schema.places)} ${schema.unit ?? ""}`.trim();
  }
  if (widget === "file" && Array.isArray(value)) {
    return value.length > 0 ? `${value.length} 份` : "";
  }
  if (Array.isArray(value)) {
    const { items } = schema;
    if (items?.properties) {
      return value.map((v, i) => `${i + 1}. ${valueText(items, v, field, widgets, unitName)}`).join("\n");
    }
    const label = (v: unknown) => items?.oneOf?.find((o) => o.const === v)?.title ?? String(v);
    const names = value.map((v) => (widget?.startsWith("unit") ? unitName(String(v)) : label(v)));
    return names.length > 1 && names.every((name) => name === "…") ? `${names.length} 个` : names.join("、"); // units are still loading
  }
  if (widget?.startsWith("unit")) {
    return unitName(String(value));
  }
  if (typeof value === "boolean") {
    return value ? "是" : "否";
  }
  if (schema.properties && typeof value === "object") {
    const inner = value as Record<string, unknown>;
    if (isCheckboxGroup(schema)) {
      const ticked = Object.entries(schema.properties).filter(([key]) => inner[key]);
      return ticked.map(([key, s]) => s.title ?? key).join("、") || "无";
    }
    if (Object.values(inner).every((v) => v === undefined || v === "" || v === false)) {
      return "";
    }
    return Object.entries(schema.properties)
      .filter(([key]) => widgets[`${field}.${key}`] !== "hidden")
      .flatMap(([key, s]) => {
        const text =
          valueText(s, inner[key], `${field}.${key}`, widgets, unitName) || (s.type === "boolean" ? "否" : "");
        return text ? [s.properties ? text : `${s.title ?? key}：${text}`] : [];
      })
      .join("；");
  }
  const named = schema.oneOf?.find((o) => o.const === value);
  if (named?.title) {
    return named.title;
  }
  if (schema.format === "date" || widget === "date") {
    const day = String(value);
    return longDay(day) || day;
  }
  return String(value);
}

/** Whether a field is an object of nothing but checkboxes. */
export function isCheckboxGroup({ properties = {} }: FieldSchema): boolean {
  const members = Object.values(properties);
  return members.length > 0 && members.every((s) => s.type === "boolean");
}

/** Whether a field is a list of rows with named columns. */
export const isTable = (schema?: FieldSchema) => Boolean(schema?.items?.properties);

/** Whether a table has one row for each unit or period (procedure.TablePrefix). */
export const isSetTable = (field: string) => field.startsWith("Sets_");

/** The sums of the money columns of a table, by column; of units and periods also those of the numbers. */
export function totalsOf(
  schema: FieldSchema,
  rows: unknown,
  field: string,
  widgets: Record<string, string>,
): Record<string, number> {
  const all = (Array.isArray(rows) ? rows : []) as Record<string, unknown>[];
  const amounts = Object.entries(schema.items?.properties ?? {}).flatMap(([column, s]) =>
    widgets[`${field}.${column}`] === "money" || (isSetTable(field) && s.type === "integer") ? column : [],
  );
  return Object.fromEntries(
    amounts.map((column) => [column, all.reduce((sum, row) => sum + (Number(row[column]) || 0), 0)]),
  );
}

export interface Line {
  field: string;
  title: string;
  text: string;
  long: boolean;
}

export function linesOf(
  fields: string[],
  schema: FieldSchema,
  hints: FormHints,
  form: Record<string, unknown>,
  unitName: (code: string) => string,
): Line[] {
  return fields.flatMap((field) => {
    const s = schema.properties?.[field];
    const widget = hints.widgets?.[field];
    if (!s || widget === "hidden") {
      return [];
    }
    const text = valueText(s, form[field], field, hints.widgets ?? {}, unitName);
    return [{ field, title: s.title ?? field, text, long: widget === "textarea" || text.length > 40 }];
  });
}

/** A field whose value differs between two wordings of a form, as a person reads both. */
export interface Change {
  field: string;
  title: string;
  before: string;
  after: string;
}

export function changesOf(
  schema: FieldSchema,
  hints: FormHints,
  earlier: Record<string, unknown>,
  later: Record<string, unknown>,
  unitName: (code: string) => string,
): Change[] {
  const before = withAbsentStated(schema, hints, earlier);
  const after = withAbsentStated(schema, hints, later);
  const fields = sectionsOf(schema, hints).flatMap((s) => s.fields);
  const otherFiles = (field: string) =>
    hints.widgets?.[field] === "file" && String(before[field] ?? "") !== String(after[field] ?? "");
  const hasDefault = (field: string) => schema.properties?.[field]?.default !== undefined;
  const unticked = (field: string) => (hasDefault(field) && after[field] === true ? "否" : "");
  const old = linesOf(fields, schema, hints, withoutSameRows(before, after), unitName);
  return linesOf(fields, schema, hints, withoutSameRows(after, before), unitName)
    .map((l, i) => ({ field: l.field, title: l.title, before: old[i]?.text || unticked(l.field), after: l.text }))
    .filter((c) => !(hasDefault(c.field) && isSameValue(before[c.field], after[c.field])))
    .map((c) => (c.before === c.after && otherFiles(c.field) ? { ...c, after: `${c.after}（已更换文件）` } : c))
    .filter((c) => !(schema.properties?.[c.field]?.uniqueItems && isSameSet(before[c.field], after[c.field])))
    .filter((c) => c.before !== c.after && (c.before || !isSetTable(c.field))) // a new row is in the table already
    .map((c) =>
      hints.widgets?.[c.field]?.startsWith("units:") ? changedUnits(c, before[c.field], after[c.field], unitName) : c,
    );
}

/** Returns a stored form with the value that each omitted field stands for, unless its other values hide the field. */
function withAbsentStated(
  schema: FieldSchema,
  { when }: FormHints,
  stored: Record<string, unknown>,
): Record<string, unknown> {
  const meant = Object.entries(schema.properties ?? {})
    .filter(([field, s]) => s.whenAbsent !== undefined && isAsked(field, stored, { when }))
    .map(([field, s]) => [field, stored[field] ?? s.whenAbsent]);
  return { ...stored, ...Object.fromEntries(meant) };
}

function isSameSet(a: unknown, b: unknown): boolean {
  return Array.isArray(a) && Array.isArray(b) && isSameValue([...a].sort(), [...b].sort());
}

/** Names only the units that were removed or added, if others stay. */
function changedUnits(change: Change, before: unknown, after: unknown, unitName: (code: string) => string): Change {
  if (!Array.isArray(before) || !Array.isArray(after)) {
    return change;
  }
  const kept = after.filter((code) => before.includes(code));
  if (kept.length === 0) {
    return change;
  }
  const names = (codes: string[]) =>
    codes
      .filter((code) => !kept.includes(code))
      .map((code) => unitName(code))
      .join("、");
  const added = names(after);
  return { ...change, before: names(before), after: `${added && `增加${added}；`}其余 ${kept.length} 个不变` };
}

/** A form without the rows of units and periods that another version has too. */
function withoutSameRows(form: Record<string, unknown>, other: Record<string, unknown>): Record<string, unknown> {
  const tables = Object.keys(form)
    .filter(isSetTable)
    .map((table) => {
      const known = new Set([other[table] ?? []].flat().map((row) => JSON.stringify(row)));
      return [table, [form[table]].flat().filter((row) => !known.has(JSON.stringify(row)))];
    });
  return { ...form, ...Object.fromEntries(tables) };
}

/** Fills in the schema's defaults where the form has no value. */
export function withDefaults(schema: FieldSchema, form: Record<string, unknown>): Record<string, unknown> {
  const filled = { ...form };
  for (const [name, s] of Object.entries(schema.properties ?? {})) {
    if (s.properties) {
      filled[name] = withDefaults(s, (filled[name] ?? {}) as Record<string, unknown>);
    } else if (filled[name] === undefined && s.default !== undefined) {
      filled[name] = s.default;
    }
  }
  return filled;
}

/** Returns the schema for a stored form: outside the rows of lists, each default gives way to `whenAbsent`, if any. */
export function withoutDefaults(schema: FieldSchema): FieldSchema {
  const members = Object.entries(schema.properties ?? {}).map(([name, s]) => [name, withoutDefaults(s)]);
  const own = "default" in schema ? { ...schema, default: schema.whenAbsent } : schema;
  return schema.properties ? { ...own, properties: Object.fromEntries(members) } : own;
}

/**
 * Returns a stored form as an editor starts with it. What it omits keeps its meaning, since the case runs with that.
 * Only fields that are yet to be entered get their defaults: those in `fresh`, and those that its other values hide.
 */
export function formToEdit(
  schema: FieldSchema,
  { when }: FormHints,
  stored: Record<string, unknown>,
  fresh: readonly string[] = [],
): Record<string, unknown> {
  const isEntered = (field: string) => !fresh.includes(field) && isAsked(field, stored, { when });
  const fields = Object.entries(schema.properties ?? {}).map(([f, s]) => [f, isEntered(f) ? withoutDefaults(s) : s]);
  return withDefaults({ properties: Object.fromEntries(fields) }, stored);
}

/**
 * Copies an earlier application into a new one, without its dates, the fields of later stages and the values fixed at
 * filing, such as a linked case.
 */
export function copyForm(
  schema: FieldSchema,
  form: Record<string, unknown>,
  without: readonly string[] = [],
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(form).flatMap(([field, value]) => {
      const s = schema.properties?.[field];
      if (!s || s.format === "date" || without.includes(field)) {
        return [];
      }
      return [[field, s.properties ? copyForm(s, value as Record<string, unknown>) : value]];
    }),
  );
}

/** The fields that hold uploaded files. These belong to one case and cannot be copied. */
export function paperFields(hints: FormHints): string[] {
  return Object.keys(hints.widgets ?? {}).filter((field) => hints.widgets?.[field] === "file");
}

/** The search text for earlier cases on the same subject: the longest part without digits, since years change. */
export function subjectOf(form: Record<string, unknown>): string {
  const subject = form.estate ?? form.title ?? form.matter;
  const pieces = typeof subject === "string" ? subject.split(/[\s\d０-９]+(?:年度?)?/) : [];
  const longest = pieces.reduce((a, b) => (b.length > a.length ? b : a), "");
  return longest.length >= 4 ? longest.slice(0, 50) : "";
}

/** The fields that a stage writes. Only these are sent; the server keeps the others. */
export function writtenAt(form: Record<string, unknown>, hints: FormHints): Record<string, unknown> {
  return Object.fromEntries(Object.entries(formToSend(form, hints)).filter(([f]) => !hints.settled?.includes(f)));
}

/** The form without empty values and empty lists. A hidden field is left out. */
export function formToSend(form: Record<string, unknown>, hints: FormHints): Record<string, unknown> {
  return Object.fromEntries(Object.entries(form).filter(([field, v]) => !isEmpty(v) && isAsked(field, form, hints)));
}

export function isEmpty(v: unknown): boolean {
  return v === undefined || v === null || v === "" || (Array.isArray(v) && v.length === 0);
}

/** Whether two values of a form are equal. As on the server, absent, false, zero and empty values count as equal, at any depth. */
export function isSameValue(a: unknown, b: unknown): boolean {
  return JSON.stringify(withoutEmpty(a)) === JSON.stringify(withoutEmpty(b));
}

/** Returns a value without its empty members, and with the others in the order of their names; undefined if nothing is left. */
function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) {
    return value.length > 0 ? value.map(withoutEmpty) : undefined;
  }
  if (typeof value !== "object" || value === null) {
    return value || undefined;
  }
  const members = Object.entries(value)
    .map(([name, member]) => [name, withoutEmpty(member)] as const)
    .filter(([, member]) => member !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return members.length > 0 ? Object.fromEntries(members) : undefined;
}
