import type { Task } from "../api/types";
import { counter, type Mark, markLabel, markOf, marks, type StageAnswers, tally } from "../lib/answers";
import { groupBy } from "../lib/groups";
import { useUnits } from "./useUnits";
import "./pictures.css";

/** With up to this many units, their names are shown beside the dots. */
const named = 12;

/** Shows each unit's answer as a dot, with communities grouped by street. */
export function AnswerDots({ of: h }: { of: StageAnswers }) {
  const units = new Map(useUnits().data?.map((u) => [u.code, u]));
  const streets = groupBy(h.tasks, (t) => {
    const unit = units.get(t.holder.unit);
    return (unit?.level === "community" && units.get(unit.parent ?? "")?.name) || "";
  });
  const counts = tally(h.tasks);
  const few = h.tasks.length <= named;
  const each = counter(h.tasks);
  const name = (t: Task) => (each === "人" && t.holder.user_name) || t.holder.unit_name;
  const names = (mark: Mark) => (
    <p key={mark}>
      {markLabel(mark, h.tasks)}：{h.tasks.flatMap((t) => (markOf(t) === mark ? name(t) : [])).join("、")}
    </p>
  );
  return (
    <figure className="dots">
      <figcaption>
        <strong>
          {h.title} {h.tasks.length} {each}
        </strong>
        {counts.map(([mark, n]) => (
          <span key={mark} className="dots-count">
            <Dot mark={mark} /> {markLabel(mark, h.tasks)} {n}
          </span>
        ))}
      </figcaption>
      {streets.map(([street, tasks]) => (
        <div key={street} className="dots-street">
          {street && <span className="muted">{street}</span>}
          <ul data-few={few}>
            {tasks.map((t) => (
              <li key={t.id} title={`${name(t)}：${t.label || markLabel(markOf(t), [t])}`}>
                <Dot mark={markOf(t)} />
                <span className={few ? undefined : "visually-hidden"}>{name(t)}</span>
                <span className="visually-hidden">：{markLabel(markOf(t), [t])}</span>
              </li>
            ))}
          </ul>
        </div>
      ))}
      {!few && (
        <details>
          <summary>{each === "人" ? "人员名单" : "单位名单"}</summary>
          {counts.map(([mark]) => names(mark))}
        </details>
      )}
    </figure>
  );
}

export function Dot({ mark }: { mark: Mark }) {
  return <span className={`answer-dot answer-dot-${mark}`} data-sign={marks[mark][0]} aria-hidden />;
}
