import type { CaseDetail, Task } from "../../api/types";
import type { CaseProps } from "../../app/feature";
import { Fold } from "../../components/Fold";
import { moment } from "../../lib/dates";

/** Whether a task asks a community for a progress report on work that a department was permitted to give it. */
export const isReport = (detail: CaseDetail, t: Task) => t.stage === "progress" && detail.case.kind === "admission";

/** For each community that was asked, its report of the latest period on which it has reported, or else its first task. */
export function latestReports(detail: CaseDetail): Task[] {
  const latest = new Map<string, Task>();
  for (const t of detail.tasks.filter((t) => isReport(detail, t) && !t.added)) {
    if (t.state === "done" || !latest.has(t.holder.unit)) {
      latest.set(t.holder.unit, t);
    }
  }
  return [...latest.values()];
}

/** Lists each community's latest progress report. */
export function Reports({ detail }: CaseProps) {
  const latest = latestReports(detail);
  if (latest.length === 0) {
    return null;
  }
  const given = latest.filter((t) => t.state === "done").length;
  const counts = [given > 0 && `已报送 ${given} 家`, given < latest.length && `未报送 ${latest.length - given} 家`];
  return (
    <Fold title="执行进展" summary={counts.filter(Boolean).join("，")}>
      <ul className="waiting">
        {latest.map((t) => (
          <li key={t.id}>
            <div>
              <strong>{t.holder.unit_name}</strong>
              {t.state === "done" && <p className="muted">{t.subject}</p>}
            </div>
            <p>{t.state === "done" ? t.opinion : "未报送"}</p>
            {t.state === "done" && t.closed_at && <p className="muted">{moment(t.closed_at)}</p>}
          </li>
        ))}
      </ul>
    </Fold>
  );
}
