// Converts between what a resident types into a field and the value that is sent to the server.

import { formatDecimal, parseDecimal } from "../../lib/decimal";
import { formatYuan, parseYuan } from "../../lib/money";
import type { Field } from "./api";
import { plainCode } from "./code";

export type Cell = string | boolean;
/** `id` tells the rows apart on the screen. */
export interface Row {
  id: string;
  cells: Record<string, Cell>;
}
/** A field as it stands on the screen. A list holds the titles of choices, or the files of a paper. */
export type Typed = Cell | string[] | Row[];

/** A value as it is sent, or why there is none. With neither, the field is empty. */
export interface Parsed {
  value?: string | number | boolean;
  problem?: string;
}

const fold = (text: string) => text.normalize("NFKC").replace(/\s/g, "");

/** Characters as the server counts them. */
export function lengthOf(text: string): number {
  return Array.from(text.trim()).length;
}

export function listOf(typed: unknown): string[] {
  return Array.isArray(typed) ? typed.filter((item) => typeof item === "string") : [];
}

export function rowsOf(typed: Typed | undefined): Row[] {
  return Array.isArray(typed) ? (typed as (string | Row)[]).filter((item) => typeof item === "object") : [];
}

/** Reads a field that has one value. A draft may be older than the form: what can no longer be chosen is nothing. */
export function parse(field: Field, typed: Typed | undefined): Parsed {
  const text = typeof typed === "string" ? typed.trim() : "";
  const refuse = (why: string) => ({ problem: `「${field.title}」${why}${why.endsWith("？") ? "" : "。"}` });
  if (field.type === "yes") {
    return typed === true ? { value: true } : {};
  }
  if (text === "" || (field.type === "date" && /^[\s-]*$/.test(text))) {
    return {};
  }
  switch (field.type) {
    case "choice":
      return { value: field.choices?.find((c) => c.title === text)?.title };
    case "date": {
      const day = dayOf(text);
      return day ? { value: day } : refuse("有误：请填写完整有效的年、月、日，年份为四位，如 1952");
    }
    case "id": {
      const card = plainCode(text).toUpperCase();
      const why = cardProblem(card);
      return why ? refuse(why) : { value: card };
    }
    case "money":
    case "number": {
      const read = field.type === "money" ? parseYuan(text) : parseDecimal(text, field.places ?? 0, field.unit);
      if (!read.ok) {
        return refuse(`：${read.message}`);
      }
      const n = "fen" in read ? read.fen : read.value;
      if (n < (field.least ?? 0)) {
        return refuse(`不能少于 ${figure(field, field.least ?? 0)}`);
      }
      return field.most && n > field.most ? refuse(`不能多于 ${figure(field, field.most)}`) : { value: n };
    }
  }
  if (field.most && lengthOf(text) > field.most) {
    return refuse(`最多 ${field.most} 字，已输入 ${lengthOf(text)} 字`);
  }
  if (field.type === "phone" && /^1(\d{0,9}|\d{11,})$/.test(plainCode(text))) {
    return { value: text, problem: `手机号应为 11 位，已输入 ${plainCode(text).length} 位。` };
  }
  return { value: text };
}

export function unitOf(field: Field): string {
  return field.type === "money" ? "元" : (field.unit ?? "");
}

function digitsOf(field: Field, n: number): string {
  return field.type === "money" ? formatYuan(n) : formatDecimal(n, field.places);
}

function figure(field: Field, n: number): string {
  return `${digitsOf(field, n)} ${unitOf(field)}`.trim();
}

/** The boxes of a date are kept as year-month-day. All eight digits may stand in the first. */
function dayOf(text: string): string | undefined {
  const plain = fold(text).replace(/[年月日号]/g, "");
  const parts = /^(\d{4})-(\d\d?)-(\d\d?)$/.exec(plain) ?? /^(\d{4})(\d\d)(\d\d)--$/.exec(plain);
  const [year = 0, month = 0, day = 0] = parts?.slice(1).map(Number) ?? [];
  const date = new Date(Date.UTC(year, month - 1, day));
  const exists = year >= 1900 && date.getUTCMonth() === month - 1 && date.getUTCDate() === day;
  return exists ? date.toISOString().slice(0, 10) : undefined;
}

/** The check digit is that of GB 11643: ISO 7064, MOD 11-2. */
function cardProblem(card: string): string | undefined {
  if (card.length !== 18) {
    return `共 18 位，已输入 ${card.length} 位`;
  }
  const sum = Array.from(card).reduce((n, c) => (n * 2 + (c === "X" ? 10 : Number(c))) % 11, 0);
  return /^\d{17}[\dX]$/.test(card) && sum === 1 ? undefined : "有误，请对照身份证核对";
}

/** A filed value as it stands on the screen. */
export function typedOf(field: Field, value: unknown): Typed {
  if (field.type === "rows") {
    const rows: Record<string, unknown>[] = Array.isArray(value) ? value : [];
    return rows.map((row, i) => ({
      id: `filed${i}`,
      cells: Object.fromEntries((field.columns ?? []).map((c) => [c.name, cellOf(c, row[c.name])])),
    }));
  }
  return Array.isArray(value) ? listOf(value) : cellOf(field, value);
}

function cellOf(field: Field, value: unknown): Cell {
  if (typeof value === "number") {
    return digitsOf(field, value);
  }
  return typeof value === "string" || typeof value === "boolean" ? value : "";
}
