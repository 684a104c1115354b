import { useMemo, useState } from "react";
import type { FormData, Procedure } from "../../api/types";
import { FormFields } from "../launch/FormFields";
import "../launch/form.css";
import { useEditor } from "./context";
import { layoutOf } from "./layout";

/** The form by the components with which it will be filled in. */
export default function FormPreview() {
  const { d, kind } = useEditor();
  const [form, setForm] = useState<FormData>({});
  const procedure = useMemo(() => ({ kind, name: d.name, ...layoutOf(d) }) as Procedure, [d, kind]);
  return (
    <div className="def-preview stack">
      <p className="muted">可以试着填，不会提交。</p>
      <FormFields procedure={procedure} form={form} onChange={setForm} findings={[]} refused={[]} showAll={false} />
    </div>
  );
}
