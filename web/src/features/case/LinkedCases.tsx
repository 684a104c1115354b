import { Link } from "react-router";
import type { Family as Relatives } from "../../api/types";
import type { CaseProps } from "../../app/feature";
import { Fold } from "../../components/Fold";
import { CardTag, StateTag } from "../../components/Tags";
import { notedResult } from "../../lib/results";
import { withWaitWords } from "../../lib/waits";
import { standingsOf, sumUpCases } from "./family";
import { UrgeCases } from "./UrgeCases";

/** More cases than this are counted by segment. */
const listed = 6;

/** The cases linked with this one: the one that opened it, those it has opened, and the others of the same parent. */
export function LinkedCases({ detail }: CaseProps) {
  const { family, waits, reads_only } = detail;
  if (!family) {
    return null;
  }
  const { parent, children, siblings, later = [] } = family;
  const awaitsChildren = waits.some((w) => w.what === "child" && !w.closed);
  const groups: [string, Relatives["children"]][] = [
    ["子办件", children],
    ["同批办件", siblings],
    ["重新提出的办件", later],
  ];
  return (
    <>
      {parent && (
        <Fold title="主办件" summary={<Link to={`/cases/${encodeURIComponent(parent.number)}`}>{parent.title}</Link>} />
      )}
      {groups
        .filter(([, cases]) => cases.length > 0)
        .map(([title, cases]) => (
          <Fold key={title} title={title} summary={sumUpCases(cases)} open={cases === children && awaitsChildren}>
            <div className="family">
              {cases.length > listed ? (
                <Counted cases={cases} urges={cases === children && !reads_only} />
              ) : (
                <List cases={cases} />
              )}
            </div>
          </Fold>
        ))}
    </>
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
          <StateTag state={c.state} name={c.end_name ?? c.state_name} />
          <CardTag card={c.card} />
          {c.unmanned && !c.closed_at && <span className="tag tag-red">无人可办</span>}
          <span className="muted">
            {[c.kind_name, !c.closed_at && c.segment, notedResult(c) || withWaitWords(c).next_who || c.unit_name]
              .filter(Boolean)
              .join(" · ")}
          </span>
        </li>
      ))}
    </ul>
  );
}
