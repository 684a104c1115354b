// What a form asks of a resident, and what is sent of it. The server is the judge (procedure/flow/intake.go).

import type { ApiError } from "../../api/errors";
import type { Field, PublicForm } from "./api";
import { type Files, isUnsent } from "./papers";
import { listOf, parse, rowsOf, type Typed } from "./values";

export type Values = Record<string, Typed>;

/** Words by the name of their field, or of a cell. */
export type Problems = Record<string, string>;

/** Without communities, the one that is typed stays as it is. */
type Form = Pick<PublicForm, "fields" | "notice"> & Partial<PublicForm>;

export interface Filled {
  asked: Field[];
  /** What is sent of the fields that are asked, without the empty ones. */
  values: Record<string, unknown>;
  /** What cannot be sent as it stands. */
  problems: Problems;
  /** The files that `values` lists as upload:<index>. */
  papers: Blob[];
  /** By field: the files of a paper, and the ids of the rows that are sent. */
  listed: Record<string, string[]>;
  /** Why the papers do not fit into one request. */
  tooMuch?: string;
  /** The notice about personal data for what is filled in: a complaint has its own. */
  notice: PublicForm["notice"];
  /** What is chosen is an emergency. */
  urgent: boolean;
}

/** The limits of one request, less the room for the rest of it. */
const maxPapers = 30;
const maxBytes = 19 << 20;

/** Goes through the fields in their order: one that is not asked says nothing to the tests of later ones, whatever was typed there. */
export function fill(form: Form, typed: Values, files: Files = {}): Filled {
  const out: Filled = {
    asked: [],
    values: {},
    problems: {},
    papers: [],
    listed: {},
    notice: form.notice,
    urgent: false,
  };
  const hold = (tests: Field["when"]) => (tests ?? []).every((test) => holds(form, test, out.values));
  for (const field of form.fields) {
    // Nobody is asked whether a telephone may be passed on that he has not given.
    const opens = form.fields.filter((f) => f.shared === field.name);
    const blank = (f: Field) => String(typed[f.name] || "").trim() === "";
    if (!hold(field.when) || (opens.length > 0 && opens.every(blank))) {
      continue;
    }
    out.asked.push(field);
    const value = field.computed ? undefined : read(form, field, typed[field.name], files, out);
    if (value !== undefined) {
      out.values[field.name] = value;
    }
  }
  if (out.papers.length > maxPapers || out.papers.reduce((n, file) => n + file.size, 0) > maxBytes) {
    out.tooMuch = `材料太多：一次最多 ${maxPapers} 份、共 19 MB。请去掉一些，或者把大的 PDF 改为拍照。`;
  }
  out.notice = form.complaint && hold(form.complaint.when) ? form.complaint.notice : form.notice;
  out.urgent = Boolean(form.urgent?.length) && hold(form.urgent);
  return out;
}

function holds(form: Form, test: NonNullable<Field["when"]>[number], values: Filled["values"]): boolean {
  const value = values[test.of];
  const titles = value === true ? ["yes"] : listOf([value].flat());
  const groups = form.fields.find((f) => f.name === test.of)?.choices?.filter((c) => titles.includes(c.title));
  const met =
    typeof value === "number"
      ? value >= (test.at_least ?? (test.more_than ?? Number.POSITIVE_INFINITY) + 1)
      : [...titles, ...(groups ?? []).map((c) => c.group ?? "")].some((word) => test.is?.includes(word));
  return met !== Boolean(test.not) || (test.or ?? []).some((other) => holds(form, other, values));
}

/** Returns the value of a field, and adds its problems and files to `out`. */
function read(form: Form, field: Field, typed: Typed | undefined, files: Files, out: Filled): unknown {
  const { name, title, least = 0, most } = field;
  const counted = <T>(list: T[], verb: string, noun: string) => {
    if (list.length > 0 && list.length < least) {
      out.problems[name] = `「${title}」至少${verb} ${least} ${noun}。`;
    } else if (most && list.length > most) {
      out.problems[name] = `「${title}」最多${verb} ${most} ${noun}。`;
    }
    return list.length > 0 ? list : undefined;
  };
  switch (field.type) {
    case "unit":
      return form.communities === undefined ? typed : form.communities?.find((c) => c.code === typed)?.code;
    case "choices": {
      const chosen = listOf(typed).filter((t) => field.choices?.some((c) => c.title === t));
      return counted(chosen, "选", "项");
    }
    case "file": {
      const names = listOf(typed).filter((n) => !isUnsent(n) || files[n]); // the phone may have had no room for one
      out.listed[name] = names;
      const placed = names.map((n) => (files[n] ? `upload:${out.papers.push(files[n]) - 1}` : n));
      return counted(placed, "放", "份");
    }
    case "rows":
      return counted(readRows(field, typed, out), "填", "行");
  }
  const { value, problem } = parse(field, typed);
  if (problem) {
    out.problems[name] = problem;
  }
  return value;
}

/** An empty row is left out. */
function readRows(field: Field, typed: Typed | undefined, out: Filled): Record<string, unknown>[] {
  const ids: string[] = [];
  out.listed[field.name] = ids;
  return rowsOf(typed).flatMap((row) => {
    const cells = (field.columns ?? []).map((column) => ({ column, ...parse(column, row.cells[column.name]) }));
    if (cells.every((c) => c.value === undefined && !c.problem)) {
      return [];
    }
    for (const { column, value, problem = value === undefined ? lacking(column) : undefined } of cells) {
      if (problem) {
        out.problems[cellName(field, row.id, column.name)] = problem;
      }
    }
    ids.push(row.id);
    return [Object.fromEntries(cells.flatMap((c) => (c.value === undefined ? [] : [[c.column.name, c.value]])))];
  });
}

export function cellName(table: Field, row: string, column: string): string {
  return `${table.name}.${row}.${column}`;
}

/** What is said of a field that is empty; undefined: it may be. */
function lacking({ title, type, optional, computed }: Field): string | undefined {
  const verb = type === "file" ? "上传" : ["choice", "choices", "unit"].includes(type) ? "选择" : "填写";
  return optional || computed || type === "yes" ? undefined : `请${verb}「${title}」。`;
}

/** The usual slips, found before the pictures have gone over a slow line for nothing. */
export function check({ asked, values, problems }: Pick<Filled, "asked" | "values"> & Partial<Filled>): Problems {
  const found: Problems = {};
  for (const field of asked) {
    const value = values[field.name];
    const problem = value === undefined ? lacking(field) : !problems && parse(field, String(value)).problem;
    if (problem) {
      found[field.name] = problem;
    }
  }
  return { ...found, ...problems };
}

/** The server's findings by the fields on the screen. It counts the rows that were sent: members.0.income. */
export function problemsOf(error: ApiError, { asked, listed }: Filled, unseen: string[] = []): Problems {
  const found: Problems = {};
  for (const { path, message } of error.fields) {
    const [name, row, column] = path.replace(/^form\./, "").split(".");
    const field = asked.find((f) => f.name === name && !unseen.includes(name));
    const id = field && listed[field.name]?.[Number(row)];
    if (field) {
      found[id && column ? cellName(field, id, column) : field.name] = message.replace(/^「.*?」第 \d+ 行：/, "");
    }
  }
  return found;
}

/** The forms that an address leaves to choose from. A notice board outlives what it names: what is gone narrows nothing. */
export function offered(forms: PublicForm[], kind: string | null, community: string | null): PublicForm[] {
  const named = forms.filter((f) => f.kind === kind);
  const own = forms.flatMap((f) => f.communities ?? []).find((c) => c.code === community);
  const isOfStreet = (f: PublicForm) => f.district === own?.street && !f.communities?.length;
  const near = forms.filter(
    (f) => isOfStreet(f) || f.communities?.some((c) => c.code === community || c.name === own?.street),
  );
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
