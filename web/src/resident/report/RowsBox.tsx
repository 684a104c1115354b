import { newKey } from "../../lib/ids";
import type { Field } from "./api";
import { ConfirmButton } from "./ConfirmButton";
import { FieldBox, Group } from "./FieldBox";
import { cellName, type Problems } from "./form";
import type { Row } from "./values";

interface Props {
  field: Field;
  rows: Row[];
  problems: Problems;
  /** `changed` names the cell, or the table. */
  onChange: (rows: Row[], changed: string) => void;
}

const usualRows = 20;

/** A table as one card for each row. */
export function RowsBox({ field, rows, problems, onChange }: Props) {
  const shown = rows.length > 0 || field.optional ? rows : [{ id: "first", cells: {} }];
  const put = (id: string, row: Row[], changed: string) =>
    onChange(
      shown.flatMap((r) => (r.id === id ? row : r)),
      changed,
    );
  return (
    <Group field={field} problem={problems[field.name]}>
      {shown.map(({ id, cells }, i) => (
        <fieldset key={id} className="r-fields r-entry">
          <legend className="r-label">第 {i + 1} 行</legend>
          {field.columns?.map((column) => {
            const name = cellName(field, id, column.name);
            return (
              <FieldBox
                key={name}
                field={{ ...column, name }}
                value={cells[column.name]}
                problem={problems[name]}
                onChange={(value) => put(id, [{ id, cells: { ...cells, [column.name]: value } }], name)}
              />
            );
          })}
          {(shown.length > 1 || field.optional) && (
            <ConfirmButton
              label={`删除第 ${i + 1} 行`}
              warning="本行填写的内容将被删除。"
              yes="删除"
              onYes={() => put(id, [], field.name)}
            />
          )}
        </fieldset>
      ))}
      {shown.length < (field.most || usualRows) && (
        <button
          type="button"
          className="r-button"
          onClick={() => onChange([...shown, { id: newKey(), cells: {} }], field.name)}
        >
          {shown.length > 0 ? "添加一行" : "填写一行"}
        </button>
      )}
    </Group>
  );
}
