import { Button } from "antd";
import { Link } from "react-router";
import type { Incident } from "../../api/types";
import { Sentence } from "../../components/Sentence";
import { moment } from "../../lib/dates";
import { type IncidentFilter, useOperates, useProposals } from "./api";
import { batchLink } from "./batchLink";
import { IncidentPeople } from "./IncidentPeople";
import { formatState, incidentStates, sharedBasis } from "./incidents";

/** How many of those who hold a post are named in a row. The drawer names all. */
const peopleInRow = 2;

export function IncidentTag({ of }: { of: Incident }) {
  return <span className={`tag tag-${incidentStates[of.state][1]}`}>{formatState(of)}</span>;
}

/** The cases of an incident that fit into its line. */
function Cases({ of }: { of: Incident }) {
  if (of.count === 0) {
    return null;
  }
  const [only] = of.cases;
  if (of.count === 1 && only) {
    return (
      <span>
        办件：
        <Link to={`/cases/${encodeURIComponent(only.number)}`}>{only.title || only.number}</Link>
        {only.title && <span className="num"> {only.number}</span>}
      </span>
    );
  }
  const more = of.count - of.cases.length;
  return (
    <span>
      影响 {of.count} 件{of.cases.length > 0 && "："}
      {of.cases.map((c, i) => (
        <span key={`${c.number}/${c.task ?? ""}`}>
          {i > 0 && "、"}
          <Link to={`/cases/${encodeURIComponent(c.number)}`} className="num nowrap" title={c.title}>
            {c.number}
          </Link>
        </span>
      ))}
      {more > 0 && of.cases.length > 0 && " 等"}
    </span>
  );
}

interface ItemProps<Of> {
  of: Of;
  search: string;
  /** The legal basis is already shown above the row. */
  basisSaid?: boolean;
}

/**
 * A row for one incident, which is a cause that blocks cases. It says what is wrong, since when, who has to act and
 * which rule applies, and leads to the actions that fix it.
 */
export function IncidentItem({ of, search, basisSaid, inStage }: ItemProps<Incident> & { inStage?: boolean }) {
  const to = { pathname: `/ops/${encodeURIComponent(of.id)}`, search };
  const proposed = useProposals().data?.some((p) => p.incident === of.id);
  const act = of.may.acknowledge || of.may.assign || of.may.resolve;
  const showsError = of.kind === "code" || of.kind === "background";
  return (
    <li className="ops-item">
      <div className="ops-main">
        <Sentence of={of.sentence} />
        {showsError && of.facts?.error && <p className="ops-error">{of.facts.error}</p>}
        <p className="task-meta">
          <IncidentTag of={of} />
          {proposed && <span className="tag tag-accent">已提交复核</span>}
          {of.missing && of.state !== "resolved" && <span className="tag tag-grey">未再检出，正在确认</span>}
          {of.times > 1 && <span className="tag tag-grey">第 {of.times} 次出现</span>}
          {!inStage && <Cases of={of} />}
          {of.facts?.system && <Link to="/systems">打开对接系统</Link>}
          {!basisSaid && of.basis?.text && <span>依据：{of.basis.text}</span>}
        </p>
      </div>
      <div>
        <span className="task-label">承办单位</span>
        <span>{of.court || of.unit_name || "系统"}</span>
        <IncidentPeople people={of.people} most={peopleInRow} />
      </div>
      <div>
        <span className="task-label">开始时间</span>
        <span className="num">{moment(of.since)}</span>
      </div>
      <div className="task-button">
        <Link to={to} preventScrollReset tabIndex={-1}>
          <Button aria-label={`${act ? "处置" : "查看"}：${of.sentence.text}`}>{act ? "处置" : "查看"}</Button>
        </Link>
      </div>
    </li>
  );
}

/** One stage of a case at which several holders are late. A remedy for all of them is a batch; each has its own inside. */
export function StageItem({
  of,
  filter,
  search,
  basisSaid,
}: ItemProps<[Incident, ...Incident[]]> & { filter: IncidentFilter }) {
  const [first] = of;
  const basis = sharedBasis(of);
  const number = first.cases[0]?.number;
  const act = useOperates() && number && of.some((i) => i.state !== "resolved");
  const text = `「${first.facts?.title}」有 ${of.length} 项待办${first.kind_title}。`;
  return (
    <li className="ops-stage">
      <div className="ops-item">
        <div className="ops-main">
          <Sentence of={{ ...first.sentence, text, parts: [{ text }] }} />
          <p className="task-meta">
            <Cases of={first} />
            {!basisSaid && basis && <span>依据：{basis}</span>}
          </p>
        </div>
        <div>
          <span className="task-label">承办单位</span>
          <span>{first.court}等</span>
        </div>
        <div>
          <span className="task-label">开始时间</span>
          <span className="num">{moment(first.since)}</span>
        </div>
        {act && (
          <div className="task-button">
            <Link
              to={batchLink("incidents", { ...filter, kind: first.kind, case: number, stage: first.facts?.stage })}
              tabIndex={-1}
            >
              <Button aria-label={`处置：${text}`}>处置</Button>
            </Link>
          </div>
        )}
      </div>
      <details>
        <summary>逐项查看</summary>
        <ul>
          {of.map((i) => (
            <IncidentItem key={i.id} of={i} search={search} basisSaid={basisSaid || Boolean(basis)} inStage />
          ))}
        </ul>
      </details>
    </li>
  );
}
