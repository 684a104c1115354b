import { Drawer } from "antd";
import { useEffect, useState } from "react";
import { Link, useLocation, useNavigate } from "react-router";
import type { Awaited, Incident, MonitorRow } from "../../api/types";
import { Reminders } from "../../components/Awaited";
import { Loaded } from "../../components/Loaded";
import { LoadedList } from "../../components/LoadedList";
import { LoadMore } from "../../components/LoadMore";
import { Pair } from "../../components/Pair";
import { Person } from "../../components/Person";
import { Sentence } from "../../components/Sentence";
import { useIsNarrow } from "../../components/useIsNarrow";
import { moment } from "../../lib/dates";
import { useAffected, useIncident } from "./api";
import { BatchButton } from "./BatchButton";
import { History } from "./History";
import { IncidentActions } from "./IncidentActions";
import { formatState, incidentStates } from "./incidents";
import { Remedies } from "./Remedies";

/** The details of one incident, in a drawer beside the list, which keeps its filters. */
export function IncidentDrawer({ id, rows }: { id?: string; rows: MonitorRow[] }) {
  const isNarrow = useIsNarrow();
  const navigate = useNavigate();
  const { search } = useLocation();
  // While the drawer slides away it still shows what it showed.
  const [last, setLast] = useState(id);
  useEffect(() => {
    if (id) {
      setLast(id);
    }
  }, [id]);
  const shown = id ?? last;
  const own = rows.filter((row) => row.incident === shown);
  return (
    <Drawer
      open={Boolean(id)}
      onClose={() => navigate({ pathname: "/ops", search }, { preventScrollReset: true })}
      size={isNarrow ? "100%" : 640}
      title="卡点"
      destroyOnHidden
    >
      {shown && <Detail id={shown} key={shown} awaited={own.length === 1 ? own[0]?.awaited : undefined} />}
    </Drawer>
  );
}

function Detail({ id, awaited }: { id: string; awaited?: Awaited }) {
  const query = useIncident(id);
  return (
    <Loaded query={query} rows={8}>
      {(detail) => (
        <div className="incident">
          <Sentence of={detail.incident.sentence} large />
          <Facts of={detail.incident} awaited={awaited} />
          <Remedies detail={detail} />
          <IncidentActions incident={detail.incident} />
          <Affected incident={detail.incident} />
          <section className="stack" aria-labelledby="incident-history">
            <h2 id="incident-history">处置记录</h2>
            <History entries={detail.history} />
          </section>
        </div>
      )}
    </Loaded>
  );
}

function Facts({ of, awaited }: { of: Incident; awaited?: Awaited }) {
  return (
    <dl className="pairs">
      <Pair label="种类">{of.kind_title}</Pair>
      <Pair label="状态">
        <span className={`tag tag-${incidentStates[of.state][1]}`}>{formatState(of)}</span>{" "}
        {of.missing && of.state !== "resolved" && (
          <span className="muted">{moment(of.missing)} 起未再检出，持续一段时间后视为已解决</span>
        )}
      </Pair>
      <Pair label="开始时间">
        {moment(of.since)}
        {of.times > 1 && `（第 ${of.times} 次出现）`}
      </Pair>
      <Pair label="承办单位">{of.court || of.unit_name || "系统"}</Pair>
      {of.people && (
        <Pair label="当前办理人">
          {of.people.map(({ name, office_phone }, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: namesakes may share a post and a number
            <div key={i}>
              <Person name={name} unit={office_phone} />
            </div>
          ))}
        </Pair>
      )}
      {Boolean(awaited?.people.length) && (
        <Pair label="提醒">
          <Reminders of={awaited} />
        </Pair>
      )}
      {of.basis?.text && of.basis.tag !== "D" && <Pair label="依据">{of.basis.text}</Pair>}
      {of.facts?.process && <Pair label="相关程序">{of.facts.process}</Pair>}
      {of.facts?.system && (
        <Pair label="对接系统">
          <Link to="/systems">打开对接系统</Link>
        </Pair>
      )}
      {of.facts?.units && <Pair label="岗位空缺单位">{of.facts.units}</Pair>}
      {of.kind === "unmanned" && of.state !== "resolved" && (
        <Pair label="解决方法">
          如岗位空缺，请系统管理员在「账号与岗位」中任命，人数较多时可使用「批量导入」。任命后，该岗位的待办将自动送达，无需逐件改派。
        </Pair>
      )}
      <Pair label="最近检测到">{moment(of.seen)}</Pair>
      {of.ended && <Pair label="解决时间">{moment(of.ended)}</Pair>}
    </dl>
  );
}

function Affected({ incident }: { incident: Incident }) {
  const pages = useAffected(incident.id);
  if (incident.count === 0) {
    return null;
  }
  return (
    <section className="stack" aria-labelledby="incident-cases">
      <h2 id="incident-cases">受影响的办件（{incident.count} 件）</h2>
      <LoadedList query={pages} rows={2} empty={<p className="muted">这些办件不在您的查看范围内。</p>}>
        {(rows) => (
          <>
            <ul className="incident-cases">
              {rows.map((c) => (
                <li key={`${c.number}/${c.task ?? ""}`}>
                  <Link to={`/cases/${encodeURIComponent(c.number)}`}>{c.title || c.number}</Link>
                  <span className="muted num"> {c.number}</span>
                </li>
              ))}
            </ul>
            <LoadMore pages={pages} />
            {incident.count > 1 && incident.state !== "resolved" && (
              <div className="row">
                <BatchButton incidents={{ kind: incident.kind, id: incident.id }} />
              </div>
            )}
          </>
        )}
      </LoadedList>
    </section>
  );
}
