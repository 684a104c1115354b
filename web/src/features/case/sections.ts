import type { CaseDetail } from "../../api/types";
import { type Line, linesOf, sectionsOf } from "../../lib/form";
import { isCorrected } from "../../lib/versions";

/** The filled fields of a section of the form. */
export interface Section {
  title: string;
  lines: Line[];
}

/** A form as the tab 详情 shows it: a few short values at once, and the other values by section. */
export interface FormLayout {
  shown: Line[];
  folded: Section[];
}

const mostShown = 7;
const longestShown = 90;

/** Arranges the filled fields of a case's form. What the title or the matter says already is left out, unless it was corrected or `whole` is set. */
export function arrangeForm(
  { filing, matter, case: c }: Pick<CaseDetail, "filing" | "matter" | "case">,
  unitName: (code: string) => string,
  whole: boolean,
): FormLayout {
  const said = [matter.line_field, ...matter.facts.flatMap((f) => f.fields ?? [])];
  const isRepeated = (line: Line) => said.includes(line.field) || line.text === c.title;
  const isNews = (line: Line) => !isRepeated(line) && filing.form[line.field] !== false;
  const sections = sectionsOf(filing.schema, filing.ui).map(({ title, fields }) => ({
    title,
    lines: linesOf(fields, filing.schema, filing.ui, filing.form, unitName).filter(
      (line) => line.text && (whole || isNews(line) || isCorrected(filing, line.field)),
    ),
  }));
  const isShort = (line: Line) =>
    line.text.length <= longestShown &&
    !line.text.includes("\n") &&
    !["table", "file"].includes(filing.ui.widgets?.[line.field] ?? "");
  const short = whole ? [] : sections.map((s) => s.lines.filter(isShort)).filter((lines) => lines.length > 0);
  // Only the first section is divided, if it is too long.
  const fitting = short.filter((_, i) => i === 0 || short.slice(0, i + 1).flat().length <= mostShown);
  const shown = fitting.flat().slice(0, mostShown);
  const folded = sections
    .map(({ title, lines }) => ({ title, lines: lines.filter((line) => !shown.includes(line)) }))
    .filter((s) => s.lines.length > 0);
  return { shown, folded };
}

/** A section in one line: its values with their titles, and of a table the number of its rows. */
export function sumUpSection({ title, lines }: Section, form: Record<string, unknown>): string {
  const sumUp = (line: Line) => {
    const value = form[line.field];
    const text = Array.isArray(value) && typeof value[0] === "object" ? `${value.length} 项` : line.text;
    return line.title === title ? text : `${line.title}：${text}`;
  };
  return lines.map((line) => sumUp(line).replace(/。$/, "")).join("；");
}
