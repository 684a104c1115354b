import type { CaseDetail } from "../../api/types";
import { hourOf, shortDay } from "../../lib/dates";

/** Lists the deadlines that a case has missed, whatever has become of them. A period that a task names is not listed again. */
export function MissedDeadlines({ detail }: { detail: Pick<CaseDetail, "tasks" | "deadlines"> }) {
  const tasks = detail.tasks.filter((t) => t.missed);
  const periods = (detail.deadlines ?? []).filter((d) => !tasks.some((t) => t.clock === d.clock));
  const lines = [...periods.map((d) => ({ ...d, id: d.clock })), ...tasks].flatMap(({ id, title, missed }) =>
    missed ? [{ id, title, ...missed }] : [],
  );
  if (lines.length === 0) {
    return null;
  }

  const stillLate = tasks.filter((t) => !t.closed_at && !t.suspended && t.card === "red").length;
  const counts = [
    stillLate > 0 && `已超期 ${stillLate} 项`,
    lines.length > stillLate && `曾超期 ${lines.length - stillLate} 项`,
  ];
  return (
    <details className="panel panel-pad" open={lines.length <= 3}>
      <summary>{counts.filter(Boolean).join("，")}</summary>
      <ul>
        {lines.map((l) => (
          <li key={l.id}>
            {l.title}：{shortDay(l.day)}
            {hourOf(l.due)}到期{l.by && `，当时由 ${l.by} 承办`}
          </li>
        ))}
      </ul>
    </details>
  );
}
