import type { Filing } from "../api/types";
import { longMoment } from "../lib/dates";
import { changesOf } from "../lib/form";
import "./corrections.css";
import { useUnitName } from "./useUnitName";

interface Props {
  filing: Filing;
  /** Only what was corrected last. */
  last?: boolean;
  /** Of a closed case: units are named as they were then. */
  closedAt?: string;
}

/** Shows the old and new values of the fields that were changed after an application was returned. */
export function Corrections({ filing, last, closedAt }: Props) {
  const unitName = useUnitName(closedAt);
  const versions = filing.versions ?? [];
  const corrected = versions.slice(1).map((v, i) => ({
    ...v,
    changes: changesOf(filing.schema, filing.ui, versions[i]?.form ?? {}, v.form, unitName),
  }));
  return (
    <>
      {(last ? corrected.slice(-1) : corrected)
        .filter((v) => v.changes.length > 0)
        .map((v) => (
          <section key={v.version} className="corrections" aria-label={`申请表第 ${v.version} 版`}>
            <h3>
              {v.changes.some((c) => c.before) ? `更改了 ${v.changes.length} 处` : `填写了 ${v.changes.length} 项`}{" "}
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
