import type { Finding } from "../../api/types";

interface Props {
  id: string;
  label: string;
  /** How it is computed, in words. */
  how: string;
  help?: string;
  /** Those of this field. */
  findings: Finding[];
  errors: string[];
}

/** A read-only field whose value the server computes during its live check of the form. */
export function ComputedField({ id, label, how, help, findings, errors }: Props) {
  const result = findings.find((f) => f.code === "computed");
  const wrong = [...new Set([...findings.flatMap((f) => (f.level === "block" ? f.message : [])), ...errors])];
  return (
    <div className="form-field">
      <div className="form-control">
        <label className="field-label" htmlFor={id}>
          {label}
          <span className="tag tag-grey">自动计算</span>
        </label>
        <output id={id} aria-describedby={`${id}__how`}>
          {result ? (
            <strong className={result.level === "warn" ? "num finding-warn" : "num"}>{result.value}</strong>
          ) : (
            <span className="muted">{wrong.length > 0 ? "无法计算" : "填写相关字段后显示"}</span>
          )}
        </output>
        <p className="muted" id={`${id}__how`}>
          {how}
        </p>
        {wrong.length > 0 && (
          <div role="alert">
            <ul className="field-errors">
              {wrong.map((e) => (
                <li key={e}>{e}</li>
              ))}
            </ul>
          </div>
        )}
      </div>
      {help && <p className="form-help">{help}</p>}
    </div>
  );
}
