import { useMemo, useState } from "react";
import type { FormData, Procedure } from "../../api/types";
import { FormFields } from "../launch/FormFields";
import "../launch/form.css";
import { useEditor } from "./context";
import { layoutOf } from "./layout";

/** Previews the form of a draft procedure, using the same components as the real form. */
export default function FormPreview() {
  const { d, kind } = useEditor();
  const [form, setForm] = useState<FormData>({});
  const procedure = useMemo(() => ({ kind, name: d.name, ...layoutOf(d) }) as Procedure, [d, kind]);
  return (
    <div className="def-preview stack">
      <p className="muted">可在此试填，所填内容不会提交。</p>
      <FormFields
        procedure={procedure}
        form={form}
        onChange={setForm}
        findings={[]}
        required={declaredPaths(procedure, form)}
        refused={[]}
        showAll={false}
      />
    </div>
  );
}

/** The paths that the definition requires. A draft has no check on the server that could tell them. */
function declaredPaths({ schema, ui }: Procedure, form: FormData): string[] {
  const cells = Object.entries(schema.properties ?? {}).flatMap(([field, { items }]) => {
    const rows: unknown[] = Array.isArray(form[field]) ? form[field] : [];
    return rows.flatMap((_, i) => (items?.required ?? []).map((column) => `${field}.${i}.${column}`));
  });
  return [...(schema.required ?? []), ...(ui.needed ?? []), ...cells];
}
