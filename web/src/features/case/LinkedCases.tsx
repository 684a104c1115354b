import { Link } from "react-router";
import type { Family as Relatives } from "../../api/types";
import { CardTag, StateTag } from "../../components/Tags";
import { standingsOf } from "./family";
import { UrgeCases } from "./UrgeCases";

/** More cases than this are counted by segment. */
const listed = 6;

/** The cases linked with this one: the one that opened it, those it has opened, and the others of the same parent. */
export function LinkedCases({ of, readsOnly }: { of?: Relatives; readsOnly?: boolean }) {
  if (!of) {
    return null;
  }
  const groups: [string, Relatives["children"]][] = [
    ["主办件", of.parent ? [of.parent] : []],
    ["子办件", of.children],
    ["同一主办件的其他子办件", of.siblings],
    ["后来重新提出的", of.later ?? []],
  ];
  const shown = groups.filter(([, cases]) => cases.length > 0);
  if (shown.length === 0) {
    return null;
  }
  return (
    <section className="panel" aria-labelledby="family-title">
      <h2 id="family-title">关联办件</h2>
      {shown.map(([title, cases]) => (
        <div key={title} className="family">
          <h3>{title}</h3>
          {cases.length > listed ? (
            <Counted cases={cases} urges={cases === of.children && !readsOnly} />
          ) : (
            <List cases={cases} />
          )}
        </div>
      ))}
    </section>
  );
}

function Counted({ cases, urges }: { cases: Relatives["children"]; urges: boolean }) {
  return standingsOf(cases).map(({ kind, total, standings }) => (
    <div key={kind} className="family-kind">
      <strong>
        {kind} {total} 件
      </strong>
      {standings.map((s) => (
        <div key={s.place} className="family-standing">
          <details>
            <summary>
              {s.place} <span className="num">{s.cases.length}</span> 件{" "}
              {s.late > 0 && <span className="tag tag-red">{s.late} 件超期</span>}{" "}
              {s.unmanned > 0 && <span className="tag tag-red">{s.unmanned} 件无人可办</span>}
            </summary>
            <List cases={s.cases} />
          </details>
          {urges && <UrgeCases cases={s.cases.filter((c) => !c.closed_at && c.open_tasks > 0)} />}
        </div>
      ))}
    </div>
  ));
}

function List({ cases }: { cases: Relatives["children"] }) {
  return (
    <ul>
      {cases.map((c) => (
        <li key={c.number}>
          <Link to={`/cases/${encodeURIComponent(c.number)}`}>{c.title}</Link>
          <StateTag state={c.state} name={c.state_name} />
          <CardTag card={c.card} />
          {c.unmanned && !c.closed_at && <span className="tag tag-red">无人可办</span>}
          <span className="muted">
            {[c.kind_name, !c.closed_at && c.segment, c.result || c.next_who || c.unit_name]
              .filter(Boolean)
              .join(" · ")}
          </span>
        </li>
      ))}
    </ul>
  );
}
