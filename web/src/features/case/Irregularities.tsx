import type { CaseDetail } from "../../api/types";

/** Lists what a case has recorded as it happened although it broke a rule. */
export function Irregularities({ detail }: { detail: Pick<CaseDetail, "warnings"> }) {
  const found = (detail.warnings ?? []).filter((w) => w.irregular);
  if (found.length === 0) {
    return null;
  }
  return (
    <details className="panel panel-pad" open={found.length <= 3}>
      <summary>不合规情形 {found.length} 项</summary>
      <ul>
        {found.map((w) => (
          <li key={`${w.task} ${w.code} ${w.message}`}>
            {w.title}：{w.message}
          </li>
        ))}
      </ul>
    </details>
  );
}
