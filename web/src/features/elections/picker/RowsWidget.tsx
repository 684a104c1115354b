import { Button } from "antd";
import { type ClipboardEvent, type KeyboardEvent, useState } from "react";
import type { FormWidgetProps } from "../../../app/feature";
import { RequiredMark } from "../../../components/RequiredMark";
import { valueText } from "../../../lib/form";
import { linesOfPaste } from "../../../lib/pastedCells";
import { Cell } from "./Cell";
import { KnownCellsNote, sourceOf } from "./KnownCells";
import { faultInColumn, type Row, rowsOfNames, textOf, withPastedCounts } from "./rows";
import "./picker.css";

/** Lets Tab go from a cell to the next one, past the button that removes a row. Shift+Tab reaches that button. */
function tabToNextCell(e: KeyboardEvent<HTMLElement>) {
  const cells = [...e.currentTarget.querySelectorAll("input")];
  const at = cells.indexOf(e.target as HTMLInputElement);
  const next = cells[at + 1];
  if (e.key === "Tab" && !e.shiftKey && at >= 0 && next) {
    e.preventDefault();
    next.focus();
    next.select();
  }
}

/**
 * The widget `rows`: a table whose rows the server proposes. `rows:people` has one row for each name in the field
 * `people`. Read-only properties are shown as text. A table without any lets the user add and remove rows. There a
 * candidate's name is text too, unless the user has added its row.
 */
export default function RowsWidget(props: FormWidgetProps) {
  const { id, name, schema, value, onChange, option, form, rowErrors, findings } = props;
  const entered = (Array.isArray(value) ? value : []) as Row[];
  const rows = option ? rowsOfNames(form[option], entered) : entered;
  const columns = Object.entries(schema.items?.properties ?? {});
  const verdict = schema.items?.properties?.result?.oneOf?.[0];
  const isOpen = columns.every(([, column]) => !column.readOnly);
  const [added, setAdded] = useState(0); // how many of the last rows the user has added
  const [pasteFault, setPasteFault] = useState<string>();
  const isAdded = (at: number) => at >= rows.length - added;
  const isCandidate = (at: number) =>
    Array.isArray(form.people) && form.people.includes(rows[at]?.name) && !isAdded(at);
  const add = () => {
    setAdded(added + 1);
    onChange([...rows, {}]);
  };
  const remove = (at: number) => {
    setAdded(isAdded(at) ? added - 1 : added);
    onChange(rows.filter((_, i) => i !== at));
  };
  if (rows.length === 0 && !isOpen) {
    return (
      <p id={id} className="muted">
        暂无待填写的人员。
      </p>
    );
  }
  // A name repeats in a further vote, a row of totals has none, and in an open table it changes while it is typed.
  const keys = rows.map((row, i) => `${isOpen ? "" : textOf(row.name)}.${i}`);
  const captionOf = (row: Row) =>
    columns.map(([key, c]) => (c.readOnly ? valueText(c, row[key], key, {}, String) : "")).join("");
  const set = (at: number, key: string, next: unknown) => {
    setPasteFault(undefined);
    onChange(rows.map((row, i) => (i === at ? { ...row, [key]: next } : row)));
  };
  const paste = (e: ClipboardEvent, at: number, key: string) => {
    const cells = linesOfPaste(e.clipboardData.getData("text/plain"));
    if (cells.length < 2) {
      return;
    }

    e.preventDefault(); // the browser would put all lines into one cell
    const fault = faultInColumn(cells, rows.length - at);
    setPasteFault(fault);
    if (!fault) {
      onChange(withPastedCounts(rows, at, key, cells));
    }
  };
  return (
    <div id={id} className="picker form-wide">
      <KnownCellsNote name={name} findings={findings} />
      <table className="picker-table" onKeyDown={tabToNextCell}>
        <thead hidden={rows.length === 0}>
          <tr>
            {columns.map(([key, column]) => (
              <th key={key} scope="col" className={column.readOnly || key === "result" ? "rows-narrow" : undefined}>
                {column.title} <RequiredMark of={rows.map((_, row) => `${name}.${row}.${key}`)} />
              </th>
            ))}
            {isOpen && <td className="picker-actions" />}
          </tr>
        </thead>
        {rows.map((row, i) => (
          <tbody key={keys[i]}>
            <tr>
              {columns.map(([key, column]) => (
                <td
                  key={key}
                  data-title={column.title}
                  className={column.readOnly ? "rows-text" : undefined}
                  onPaste={column.type === "integer" ? (e) => paste(e, i, key) : undefined}
                >
                  {column.readOnly || (key === "name" && isCandidate(i)) ? (
                    valueText(column, row[key], key, {}, String)
                  ) : (
                    <Cell
                      id={`${id}_${i}_${key}`}
                      label={`${textOf(row.name) || captionOf(row)}：${column.title}`}
                      schema={column}
                      placeholder={sourceOf(findings, `${name}.${i}.${key}`)}
                      value={row[key]}
                      onChange={(v) => set(i, key, v)}
                    />
                  )}
                </td>
              ))}
              {isOpen && (
                <td className="picker-actions">
                  <Button type="link" size="small" aria-label={`移除第 ${i + 1} 行`} onClick={() => remove(i)}>
                    移除
                  </Button>
                </td>
              )}
            </tr>
            {rowErrors.has(i) && (
              <tr>
                <td colSpan={columns.length} className="picker-below">
                  <div role="alert" className="field-errors">
                    {rowErrors.get(i)?.join("；")}
                  </div>
                </td>
              </tr>
            )}
          </tbody>
        ))}
      </table>
      {pasteFault && (
        <div role="alert" className="field-errors">
          {pasteFault}，未填入。请核对后重新粘贴。
        </div>
      )}
      {isOpen && (
        <div>
          <Button aria-label={`${schema.title}：添加一行`} onClick={add}>
            添加一行
          </Button>
        </div>
      )}
      {verdict && rows.some((row) => !row.result) && (
        <div>
          <Button onClick={() => onChange(rows.map((row) => ({ ...row, result: row.result ?? verdict.const })))}>
            将未填的结论设为{verdict.title}
          </Button>
        </div>
      )}
    </div>
  );
}
