import { Link } from "react-router";
import type { Family as Relatives } from "../../api/types";
import { StateTag } from "../../components/Tags";

/** The cases linked with this one: the one that opened it, those it has opened, and the others of the same parent. */
export function LinkedCases({ of }: { of?: Relatives }) {
  if (!of) {
    return null;
  }
  const groups: [string, Relatives["children"]][] = [
    ["主办件", of.parent ? [of.parent] : []],
    ["子办件", of.children],
    ["同一主办件的其他子办件", of.siblings],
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
          <ul>
            {cases.map((c) => (
              <li key={c.number}>
                <Link to={`/cases/${encodeURIComponent(c.number)}`}>{c.title}</Link>
                <StateTag state={c.state} name={c.state_name} />
                <span className="muted">
                  {c.kind_name} · {c.result || c.next_who || c.unit_name}
                </span>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </section>
  );
}
