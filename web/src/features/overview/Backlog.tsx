import type { Briefing } from "../../api/types";
import { type Day, daysBetween, plainDay } from "../../lib/dates";

const plot = { left: 44, right: 476, top: 13, bottom: 178 };

/** The distance of the three grid lines: a round number, with which they reach above the highest count. */
function gridStep(highest: number): number {
  const least = Math.floor(highest / 3) + 1;
  const magnitude = 10 ** Math.floor(Math.log10(least));
  return Math.ceil(least / magnitude) * magnitude;
}

/** The line of the late cases of each day, through the last period and this one. */
export function Backlog({ of: { backlog, period, figures, previous } }: { of: Briefing }) {
  const first = period.previous.from;
  const last = period.days.to;
  const step = gridStep(Math.max(...backlog.map((d) => d.cases)));
  const x = (day: Day) => plot.left + ((plot.right - plot.left) * daysBetween(first, day)) / daysBetween(first, last);
  const y = (cases: number) => plot.bottom - ((plot.bottom - plot.top) * cases) / (3 * step);

  const start = x(period.days.from);
  const compared = x(period.previous.to);
  const hasRoom = (at: number, others: number[]) => others.every((other) => Math.abs(at - other) > 72);
  const marked = [
    first,
    last,
    ...(hasRoom(start, [plot.right]) ? [period.days.from] : []),
    ...(hasRoom(compared, [plot.left, start]) ? [period.previous.to] : []),
  ];
  const summary = `${period.against} ${previous.late} 件，${period.late_name} ${figures.late} 件`;

  return (
    <section className="panel briefing-backlog" aria-labelledby="briefing-backlog">
      <h2 id="briefing-backlog">每日超期办件</h2>
      <svg viewBox="0 0 520 208" role="img" aria-label={summary}>
        <rect x={start} y={plot.top} width={plot.right - start} height={plot.bottom - plot.top} />
        <text x={start + 8} y={plot.top + 18}>
          本期
        </text>
        {[0, step, 2 * step, 3 * step].map((n) => (
          <g key={n}>
            <line x1={plot.left} x2={plot.right} y1={y(n)} y2={y(n)} />
            <text x={plot.left - 10} y={y(n) + 4} textAnchor="end">
              {n}
            </text>
          </g>
        ))}
        {marked.map((day) => (
          <text key={day} x={x(day)} y={plot.bottom + 20} textAnchor={day === first ? "start" : "middle"}>
            {plainDay(day)}
          </text>
        ))}
        <polyline points={backlog.map((d) => `${x(d.day)},${y(d.cases)}`).join(" ")} />
        <circle cx={compared} cy={y(previous.late)} r={3.5} />
        <text x={Math.max(compared, plot.left + 36)} y={y(previous.late) - 11} textAnchor="middle">
          {period.against} {previous.late}
        </text>
        <circle className="briefing-last" cx={plot.right} cy={y(figures.late)} r={3.5} />
        <text className="briefing-last" x={plot.right + 9} y={y(figures.late) + 5}>
          {figures.late}
        </text>
      </svg>
    </section>
  );
}
