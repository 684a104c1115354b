import type { Filing } from "../api/types";
import { longMoment } from "../lib/dates";
import { type Change, changesOf } from "../lib/form";
import { isCorrected } from "../lib/versions";
import "./corrections.css";
import { useUnitName } from "./useUnitName";

interface Props {
  filing: Filing;
  /** When the case closed, if it has. Units are shown with the names that they had then. */
  closedAt?: string;
}

/** Counts the versions of a form that have replaced a value. Those that only filled in empty fields do not count. */
export function countChangedVersions({ versions = [], schema, ui }: Filing): number {
  const replaces = (form: Filing["form"], i: number) =>
    changesOf(schema, ui, versions[i]?.form ?? {}, form, String).some((c) => c.before);
  return versions.slice(1).filter((v, i) => v.correction || replaces(v.form, i)).length;
}

/** Shows the old and new values of the fields that answers and corrections have changed. */
export function Corrections({ filing, closedAt }: Props) {
  const unitName = useUnitName(closedAt);
  const versions = filing.versions ?? [];
  const corrected = versions.slice(1).map((v, i) => ({
    ...v,
    changes: changesOf(filing.schema, filing.ui, versions[i]?.form ?? {}, v.form, unitName),
  }));
  return (
    <>
      {corrected
        .filter((v) => v.changes.length > 0)
        .map((v) => (
          <section key={v.version} className="corrections" aria-label={`申请表第 ${v.version} 版`}>
            <h3>
              {headingOf(v.changes, v.correction)}{" "}
              <span className="muted">
                第 {v.version} 版 · {v.by} · {longMoment(v.at)}
              </span>
            </h3>
            <dl>
              {v.changes.map((c) => (
                <div key={c.field}>
                  <dt>{c.title}</dt>
                  <dd>
                    {c.before && <del className="pre">{c.before}</del>}
                    <ins className={c.before ? "pre" : "pre corrections-new"}>{c.after || "未填"}</ins>
                  </dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
    </>
  );
}

function headingOf(changes: Change[], isCorrection?: boolean): string {
  if (isCorrection) {
    return `已更正 ${changes.length} 处`;
  }
  return changes.some((c) => c.before) ? `已更改 ${changes.length} 处` : `已填写 ${changes.length} 项`;
}

/** Marks a value if a correction has changed one of its fields. */
export function CorrectedTag({ filing, fields }: { filing: Filing; fields: string[] }) {
  const corrected = fields.some((field) => isCorrected(filing, field));
  return corrected ? <span className="tag tag-yellow corrected-tag">已更正</span> : null;
}
