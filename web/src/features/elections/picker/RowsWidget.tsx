import { Button } from "antd";
import type { FormWidgetProps } from "../../../app/feature";
import { valueText } from "../../../lib/form";
import { Cell } from "./Cell";
import { type Row, textOf } from "./rows";
import "./picker.css";

/** The widget `rows`: a table whose rows the server proposes. Read-only properties are shown as text. */
export default function RowsWidget({ id, schema, value, onChange }: FormWidgetProps) {
  const rows = (Array.isArray(value) ? value : []) as Row[];
  const columns = Object.entries(schema.items?.properties ?? {});
  const verdict = schema.items?.properties?.result?.oneOf?.[0];
  if (rows.length === 0) {
    return (
      <p id={id} className="muted">
        现在没有要填写的人。
      </p>
    );
  }
  const set = (at: number, key: string, next: unknown) =>
    onChange(rows.map((row, i) => (i === at ? { ...row, [key]: next } : row)));
  return (
    <div id={id} className="picker form-wide">
      <table className="picker-table">
        <thead>
          <tr>
            {columns.map(([key, column]) => (
              <th key={key} scope="col" className={column.readOnly || key === "result" ? "rows-narrow" : undefined}>
                {column.title}
              </th>
            ))}
          </tr>
        </thead>
        {rows.map((row, i) => (
          <tbody key={textOf(row.name)}>
            <tr>
              {columns.map(([key, column]) => (
                <td key={key} data-title={column.title} className={column.readOnly ? "rows-text" : undefined}>
                  {column.readOnly ? (
                    valueText(column, row[key], key, {}, String)
                  ) : (
                    <Cell
                      label={`${textOf(row.name)}：${column.title}`}
                      schema={column}
                      value={row[key]}
                      onChange={(v) => set(i, key, v)}
                    />
                  )}
                </td>
              ))}
            </tr>
          </tbody>
        ))}
      </table>
      {verdict && rows.some((row) => !row.result) && (
        <div>
          <Button onClick={() => onChange(rows.map((row) => ({ ...row, result: row.result ?? verdict.const })))}>
            还没有结论的都填{verdict.title}
          </Button>
        </div>
      )}
    </div>
  );
}
