import { Button } from "antd";
import { useEffect, useMemo, useRef } from "react";
import type { CaseDetail, Finding, FormData, Procedure } from "../../api/types";
import { FieldValue } from "../../components/FieldValue";
import { useUnitName } from "../../components/useUnitName";
import { linesOf } from "../../lib/form";
import { FormFields } from "../launch/FormFields";

interface Props {
  detail: CaseDetail;
  field: string;
  /** The form with what has been corrected so far. */
  form: FormData;
  findings: Finding[];
  required: string[] | undefined;
  refused: { path: string; message: string }[];
  onChange: (value: unknown) => void;
  onRemove: () => void;
}

/** One field of a correction: its present value, and the form's own control for the right one. */
export function FieldEditor({ detail, field, form, findings, required, refused, onChange, onRemove }: Props) {
  const { filing } = detail;
  const unitName = useUnitName(detail.case.closed_at);
  const procedure = useMemo(
    () => ({ ...detail.procedure, schema: filing.schema, ui: filing.ui }) as Procedure,
    [detail.procedure, filing],
  );
  const type = filing.schema.properties?.[field]?.type;
  const [line] = linesOf([field], filing.schema, filing.ui, filing.form, unitName);
  const isGroup = type === "array" || type === "object";
  const isTable = isGroup && !filing.ui?.widgets?.[field]?.startsWith("words"); // a list of words has one input
  const input = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const control = isTable
      ? null
      : input.current?.querySelector<HTMLInputElement>("input:checked, input:not([type=radio]), textarea");
    control?.focus();
    if (control?.tagName === "INPUT") {
      control.select();
    }
  }, [isTable]);
  if (!line) {
    return null;
  }
  const old = line.text ? <FieldValue filing={filing} line={line} unitName={unitName} /> : "未填";
  return (
    <section
      className={isGroup || line.long ? "correct-field" : "correct-field correct-short"}
      aria-label={`更正${line.title}`}
    >
      <div className="row correct-head">
        <h4>
          {line.title} {required?.includes(field) && <span className="must">必填</span>}
        </h4>
        <Button type="link" size="small" aria-label={`取消更正${line.title}`} onClick={onRemove}>
          取消此项
        </Button>
      </div>
      {isGroup && line.long ? (
        <details>
          <summary className="muted">原内容</summary>
          <div className="pre">{old}</div>
        </details>
      ) : (
        <div>
          <p className="muted">原内容</p>
          <div className="pre correct-old">{old}</div>
        </div>
      )}
      <div ref={input}>
        <p className="muted">{isGroup && line.long ? "请在下方直接修改有误的内容" : "改为"}</p>
        <FormFields
          procedure={procedure}
          only={field}
          form={form}
          onChange={(next) => onChange(next[field])}
          findings={findings}
          required={required}
          refused={refused}
          showAll
          number={detail.case.number}
        />
      </div>
    </section>
  );
}
