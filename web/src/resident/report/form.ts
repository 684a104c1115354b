// Turns what a resident has typed into the values of a request, and finds the usual mistakes before it is sent.
// The server checks everything again, and its rules count (internal/procedure/flow/intake.go).

import type { ApiError } from "../../api/errors";
import type { Field, PublicForm } from "./api";
import { type Files, isUnsent } from "./papers";
import { listOf, parse, rowsOf, type Typed } from "./values";

/** What the resident has typed, by the name of the field. */
export type Values = Record<string, Typed>;

/** Error messages, by the name of their field or of a table's cell (see `cellName`). */
export type Problems = Record<string, string>;

/** The part of a form that `fill` needs. If it has no `communities`, a typed community is not checked. */
type Form = Pick<PublicForm, "fields" | "notice"> & Partial<PublicForm>;

/** A condition on the value of an earlier field. */
type Condition = NonNullable<Field["when"]>[number];

/** A form with the resident's input, ready to be shown and sent. */
export interface Filled {
  /** The fields that the form shows for this input. */
  asked: Field[];
  /** The values to send: those of the asked fields that are not empty. */
  values: Record<string, unknown>;
  /** The input that cannot be sent as it stands. */
  problems: Problems;
  /** The files that `values` lists as upload:<index>. */
  papers: Blob[];
  /** By field: the names of its files, or the ids of its rows, in the order in which they are sent. */
  listed: Record<string, string[]>;
  /** The message to show if the files do not fit into one request. */
  tooMuch?: string;
  /** The notice about personal data for what is filled in: a complaint has its own. */
  notice: PublicForm["notice"];
  /** Whether the input describes an emergency. */
  urgent: boolean;
}

/** How many files, and how many bytes of them, one request takes. This leaves room for the other values. */
const maxPapers = 30;
const maxBytes = 19 << 20;

/**
 * Reads the resident's input, field by field in the order of the form. A field that is not asked counts as empty in
 * the conditions of later fields, whatever was typed there.
 */
export function fill(form: Form, typed: Values, files: Files = {}): Filled {
  const filled: Filled = {
    asked: [],
    values: {},
    problems: {},
    papers: [],
    listed: {},
    notice: form.notice,
    urgent: false,
  };

  for (const field of form.fields) {
    if (!allHold(form, field.when, filled.values) || isNeedlessConsent(form, field, typed)) {
      continue;
    }
    filled.asked.push(field);
    const value = field.computed ? undefined : readField(form, field, typed[field.name], files, filled);
    if (value !== undefined) {
      filled.values[field.name] = value;
    }
  }

  const bytes = filled.papers.reduce((sum, file) => sum + file.size, 0);
  if (filled.papers.length > maxPapers || bytes > maxBytes) {
    filled.tooMuch = `材料过多：一次最多 ${maxPapers} 份、共 19 MB。请删除部分材料，或将较大的 PDF 改为拍照。`;
  }
  if (form.complaint && allHold(form, form.complaint.when, filled.values)) {
    filled.notice = form.complaint.notice;
  }
  filled.urgent = Boolean(form.urgent?.length) && allHold(form, form.urgent, filled.values);
  return filled;
}

/** Whether a field asks for consent to pass on other fields, such as a telephone number, that are all empty. */
function isNeedlessConsent(form: Form, field: Field, typed: Values): boolean {
  const passedOn = form.fields.filter((other) => other.shared === field.name);
  const isBlank = (other: Field) => String(typed[other.name] || "").trim() === "";
  return passedOn.length > 0 && passedOn.every(isBlank);
}

function allHold(form: Form, conditions: Field["when"], values: Filled["values"]): boolean {
  return (conditions ?? []).every((condition) => holds(form, condition, values));
}

/** Whether a condition holds, or one of its alternatives. */
function holds(form: Form, condition: Condition, values: Filled["values"]): boolean {
  const matched = matches(form, condition, values[condition.of]);
  const holdsItself = condition.not ? !matched : matched;
  return holdsItself || (condition.or ?? []).some((other) => holds(form, other, values));
}

/** Whether a number reaches the limit of a condition, or a choice or its group is among those that it names. */
function matches(form: Form, condition: Condition, value: unknown): boolean {
  if (typeof value === "number") {
    const moreThan = condition.more_than ?? Number.POSITIVE_INFINITY;
    return value >= (condition.at_least ?? moreThan + 1);
  }

  const titles = value === true ? ["yes"] : listOf([value].flat());
  const choices = form.fields.find((field) => field.name === condition.of)?.choices ?? [];
  const groups = choices.filter((choice) => titles.includes(choice.title)).map((choice) => choice.group ?? "");
  return [...titles, ...groups].some((word) => condition.is?.includes(word));
}

/** Returns the value to send for a field, or undefined if it is empty. Adds its problems and files to `filled`. */
function readField(form: Form, field: Field, typed: Typed | undefined, files: Files, filled: Filled): unknown {
  switch (field.type) {
    case "unit":
      return form.communities === undefined ? typed : form.communities?.find((c) => c.code === typed)?.code;
    case "choices": {
      const chosen = listOf(typed).filter((title) => field.choices?.some((choice) => choice.title === title));
      return checkCount(field, chosen, { verb: "选择", noun: "项" }, filled);
    }
    case "file":
      return checkCount(field, readFiles(field, typed, files, filled), { verb: "上传", noun: "份" }, filled);
    case "rows":
      return checkCount(field, readRows(field, typed, filled), { verb: "填写", noun: "行" }, filled);
  }

  const { value, problem } = parse(field, typed);
  if (problem) {
    filled.problems[field.name] = problem;
  }
  return value;
}

/** Adds a problem if a list has too few or too many items for its field. Returns it, or undefined if it is empty. */
function checkCount<T>(field: Field, list: T[], words: { verb: string; noun: string }, filled: Filled) {
  const { name, title, least = 0, most } = field;
  if (list.length > 0 && list.length < least) {
    filled.problems[name] = `「${title}」至少${words.verb} ${least} ${words.noun}。`;
  } else if (most && list.length > most) {
    filled.problems[name] = `「${title}」最多${words.verb} ${most} ${words.noun}。`;
  }
  return list.length > 0 ? list : undefined;
}

/** Returns the request's names for a field's files. A new file goes into `filled.papers`, and is named by its index. */
function readFiles(field: Field, typed: Typed | undefined, files: Files, filled: Filled): string[] {
  // A draft may name an unsent file that the phone had no room to keep.
  const names = listOf(typed).filter((name) => !isUnsent(name) || files[name]);
  filled.listed[field.name] = names;

  return names.map((name) => {
    const file = files[name];
    if (!file) {
      return name;
    }
    filled.papers.push(file);
    return `upload:${filled.papers.length - 1}`;
  });
}

/** Returns the rows of a table without the empty ones, and adds the problems of their cells to `filled`. */
function readRows(field: Field, typed: Typed | undefined, filled: Filled): Record<string, unknown>[] {
  const rows: Record<string, unknown>[] = [];
  const ids: string[] = [];

  for (const row of rowsOf(typed)) {
    const cells = (field.columns ?? []).map((column) => ({ column, ...parse(column, row.cells[column.name]) }));
    const isEmpty = cells.every((cell) => cell.value === undefined && !cell.problem);
    if (isEmpty) {
      continue;
    }

    const values: Record<string, unknown> = {};
    for (const cell of cells) {
      const problem = cell.problem ?? (cell.value === undefined ? problemIfEmpty(cell.column) : undefined);
      if (problem) {
        filled.problems[cellName(field, row.id, cell.column.name)] = problem;
      }
      if (cell.value !== undefined) {
        values[cell.column.name] = cell.value;
      }
    }
    rows.push(values);
    ids.push(row.id);
  }

  filled.listed[field.name] = ids;
  return rows;
}

/** The key of a table's cell in `Problems`. */
export function cellName(table: Field, row: string, column: string): string {
  return `${table.name}.${row}.${column}`;
}

/** The message for a field that was left empty, or undefined if it may be empty. */
function problemIfEmpty({ title, type, optional, computed }: Field): string | undefined {
  if (optional || computed || type === "yes") {
    return undefined;
  }
  if (type === "file") {
    return `请上传「${title}」。`;
  }
  const isChosen = ["choice", "choices", "unit"].includes(type);
  return isChosen ? `请选择「${title}」。` : `请填写「${title}」。`;
}

/**
 * Returns the problems of a form, with its empty required fields, so that no pictures are uploaded over a slow line
 * for nothing. If no `problems` from `fill` are given, it also parses the values.
 */
export function check({ asked, values, problems }: Pick<Filled, "asked" | "values"> & Partial<Filled>): Problems {
  const found: Problems = {};
  for (const field of asked) {
    const value = values[field.name];
    let problem: string | undefined;
    if (value === undefined) {
      problem = problemIfEmpty(field);
    } else if (!problems) {
      problem = parse(field, String(value)).problem;
    }
    if (problem) {
      found[field.name] = problem;
    }
  }
  return { ...found, ...problems };
}

/**
 * Assigns the server's findings to the fields on the screen, leaving out those named in `unseen`. The server names a
 * row by its index among those that were sent, as in members.0.income, and the screen names it by its id.
 */
export function problemsOf(error: ApiError, { asked, listed }: Filled, unseen: string[] = []): Problems {
  const found: Problems = {};
  for (const { path, message } of error.fields) {
    const [name, rowIndex, column] = path.replace(/^form\./, "").split(".");
    const field = asked.find((f) => f.name === name && !unseen.includes(name));
    if (!field) {
      continue;
    }

    const rowId = listed[field.name]?.[Number(rowIndex)];
    const key = rowId && column ? cellName(field, rowId, column) : field.name;
    found[key] = message.replace(/^「.*?」第 \d+ 行：/, ""); // the server's row number may not be the screen's
  }
  return found;
}

/**
 * The forms to offer at a link that names a kind or a community: those of the kind, or else those of the community and
 * its street. A printed link may name something that no longer exists, and then all forms are offered.
 */
export function offered(forms: PublicForm[], kind: string | null, community: string | null): PublicForm[] {
  const ofKind = forms.filter((form) => form.kind === kind);
  if (ofKind.length > 0) {
    return ofKind;
  }

  const street = forms.flatMap((form) => form.communities ?? []).find((c) => c.code === community)?.street;
  const isOfStreet = (form: PublicForm) => form.district === street && !form.communities?.length;
  const listsPlace = (form: PublicForm) => form.communities?.some((c) => c.code === community || c.name === street);
  const nearby = forms.filter((form) => isOfStreet(form) || listsPlace(form));
  return nearby.length > 0 ? nearby : forms;
}

/**
 * Whether the first screen is about reporting a problem, and not only about applications. It is true while the forms
 * are loading, so that the emergency numbers show at once.
 */
export function takesReports(forms: PublicForm[] = []): boolean {
  return forms.length === 0 || forms.some((form) => !form.application);
}

/**
 * A case's title until the server has given it one, from the choices and texts that are not confidential. A report
 * takes the first two. An application takes its procedure's name and the first, which usually says who applies.
 */
export function titleOf(form: PublicForm, { asked, values }: Filled): string {
  const fitsTitle = (field: Field) => (field.type === "choice" || field.type === "text") && !field.only?.length;
  const parts = asked.filter((field) => fitsTitle(field) && values[field.name]).map((field) => values[field.name]);
  return (form.application ? [form.name, ...parts] : parts).slice(0, 2).join("：") || form.name;
}
