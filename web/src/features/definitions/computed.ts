// The ways to compute a field, and the earlier fields that each can read (internal/procedure/flow/checker/computed.go).

import { placesOf } from "./order";
import type { Definition, Field } from "./types";

export type Computed = NonNullable<Field["computed"]>;

/** An operation of the format, except that the sum of a column is offered apart from that of fields. */
export type Method = Computed["op"] | "column";

export const methodWords: Record<Method, string> = {
  column: "表格单列合计",
  count: "表格行数或多选项数",
  days: "两个日期之间的天数",
  sum: "多个字段相加",
  difference: "两个字段相减",
  product: "两个字段相乘",
  quotient: "两个字段相除",
  bands: "按条件分档或取固定值",
  age: "周岁",
  cases: "同一人员的办件数",
  after: "按其他日期推算",
};

const ofWholeNumbers: Method[] = ["count", "days", "age", "cases"];

export function methodsFor({ type }: Field): Method[] {
  const numeric = (Object.keys(methodWords) as Method[]).filter((m) => m !== "after");
  const all: Partial<Record<Field["type"], Method[]>> = {
    number: numeric,
    money: numeric.filter((m) => !ofWholeNumbers.includes(m)),
    date: ["after"],
  };
  return all[type] ?? [];
}

export const methodOf = (c: Computed): Method => (c.op === "sum" && c.column !== undefined ? "column" : c.op);

export function fieldsBefore(d: Definition, f: Field): Field[] {
  const at = d.form.findIndex((o) => o.name === f.name);
  return d.form.slice(0, at);
}

const isNumeric = (f: Field) => f.type === "number" || f.type === "money";

/** Whether two fields can be added to each other. */
export const alike = (a: Field, b: Field) => a.type === b.type && (a.places ?? 0) === (b.places ?? 0);

/** The fields that can be the first or the second operand. The second depends on the first: money times money is nothing. */
export function operands(d: Definition, f: Field, method: Method, position: number, first?: Field): Field[] {
  const type = (o: Field, ...types: Field["type"][]) => types.includes(o.type);
  const fits: Record<Method, (o: Field) => boolean> = {
    column: (o) => Boolean(o.columns?.some((c) => c.type === f.type)),
    count: (o) => type(o, "rows", "choices"),
    days: (o) => type(o, "date"),
    sum: (o) => alike(o, f),
    difference: (o) => alike(o, f),
    product: (o) =>
      f.type === "number" ? type(o, "number") : isNumeric(o) && (position === 0 || o.type !== first?.type),
    quotient: (o) =>
      f.type === "money"
        ? type(o, position === 0 ? "money" : "number")
        : isNumeric(o) && (position === 0 || o.type === first?.type),
    bands: () => false,
    age: (o) => type(o, "id", "date"),
    cases: (o) => type(o, position === 0 ? "id" : "choice"),
    after: (o) => type(o, "date"),
  };
  return fieldsBefore(d, f).filter((o) => o !== first && fits[method](o));
}

/** A field computed another way. It is computed no earlier than its sources are filled in, and a column gives it its decimal places. */
export function withComputed(d: Definition, f: Field, computed: Computed): Field {
  const read = [...(computed.of ?? []), ...(computed.bands ?? []).flatMap((b) => (b.when ?? []).map((t) => t.of))];
  const sources = d.form.filter((o) => read.includes(o.name));
  const stages = [f, ...sources].map((o) => o.at);
  const at = placesOf(d)
    .filter((p) => stages.includes(p.name))
    .pop()?.name;
  const column = sources[0]?.columns?.find((c) => c.name === computed.column);
  return { ...f, computed, at: at ?? f.at, places: column ? column.places : f.places };
}

/** A field with a method and the nearest fields that fit it, so that the usual case needs no further choice. */
export function withMethod(d: Definition, field: Field, method: Method | ""): Field {
  if (!method) {
    return { ...field, computed: undefined };
  }
  const f: Field = { ...field, ahead: undefined, within: field.type === "date" ? undefined : field.within };
  const firsts = operands(d, f, method, 0);
  const last = firsts[firsts.length - 1];
  const of = last ? [last.name] : [];
  const card = firsts.find((o) => o.type === "id");
  const pairs = firsts.flatMap((a) => operands(d, f, method, 1, a).map((b) => ({ a, b })));
  const pair = pairs.filter(({ a, b }) => d.form.indexOf(a) < d.form.indexOf(b)).pop() ?? pairs[0];
  const two = pair ? [pair.a.name, pair.b.name] : of;
  const ways: Record<Method, Computed> = {
    column: { op: "sum", of, column: last?.columns?.find((c) => c.type === f.type)?.name ?? "" },
    count: { op: "count", of },
    days: { op: "days", of: two },
    sum: { op: "sum", of: two },
    difference: { op: "difference", of: two },
    product: { op: "product", of: two },
    quotient: { op: "quotient", of: two },
    bands: { op: "bands", bands: [{ value: 0 }] },
    age: { op: "age", of: card ? [card.name] : of },
    cases: { op: "cases", of: card ? [card.name] : [], same_year: true },
    after: { op: "after", of, period: { n: 1, unit: "year" } },
  };
  const whole =
    ofWholeNumbers.includes(method) && f.places ? { places: undefined, least: undefined, most: undefined } : {};
  return withComputed(d, { ...f, ...whole }, ways[method]);
}
