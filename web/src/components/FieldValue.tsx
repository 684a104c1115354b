import type { Filing } from "../api/types";
import { isTable, type Line } from "../lib/form";
import { PaperFiles } from "./Papers";
import { RowsTable } from "./RowsTable";

interface Props {
  filing: Filing;
  line: Line;
  unitName: (code: string) => string;
}

/** The value of a field of a case's form: a table, files or text. */
export function FieldValue({ filing, line: { field, text }, unitName }: Props) {
  const schema = filing.schema.properties?.[field] ?? {};
  if (filing.ui.widgets?.[field] === "file") {
    return <PaperFiles filing={filing} field={field} />;
  }
  if (!isTable(schema)) {
    return text;
  }
  return (
    <RowsTable
      field={field}
      schema={schema}
      rows={filing.form[field]}
      widgets={filing.ui.widgets ?? {}}
      unitName={unitName}
      papers={(form, column) => <PaperFiles filing={{ ...filing, form }} field={column} />}
    />
  );
}
