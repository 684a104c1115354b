import { Drawer, Grid } from "antd";
import { useEffect, useState } from "react";
import { Link, useLocation, useNavigate } from "react-router";
import type { Incident, IncidentDetail } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { LoadedList } from "../../components/LoadedList";
import { LoadMore } from "../../components/LoadMore";
import { Pair } from "../../components/Pair";
import { Sentence } from "../../components/Sentence";
import { moment } from "../../lib/dates";
import { useAffected, useIncident, useOperates } from "./api";
import { batchLink } from "./batchLink";
import { IncidentActions } from "./IncidentActions";
import { IncidentTag } from "./IncidentItem";
import { IncidentPeople } from "./IncidentPeople";
import { Remedies } from "./Remedies";

/** The details of one incident, in a drawer beside the list, which keeps its filters. */
export function IncidentDrawer({ id }: { id?: string }) {
  const wide = Grid.useBreakpoint().md;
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
  return (
    <Drawer
      open={Boolean(id)}
      onClose={() => navigate({ pathname: "/ops", search }, { preventScrollReset: true })}
      size={wide ? 640 : "100%"}
      title="卡点"
      destroyOnHidden
    >
      {shown && <Detail id={shown} key={shown} />}
    </Drawer>
  );
}

function Detail({ id }: { id: string }) {
  const query = useIncident(id);
  return (
    <Loaded query={query} rows={8}>
      {(detail) => (
        <div className="incident">
          <Sentence of={detail.incident.sentence} large />
          <Facts of={detail.incident} />
          <Remedies detail={detail} />
          <IncidentActions incident={detail.incident} />
          <Affected incident={detail.incident} />
          <History detail={detail} />
        </div>
      )}
    </Loaded>
  );
}

function Facts({ of }: { of: Incident }) {
  return (
    <dl className="pairs">
      <Pair label="种类">{of.kind_title}</Pair>
      <Pair label="状态">
        <IncidentTag of={of} />{" "}
        {of.missing && of.state !== "resolved" && (
          <span className="muted">{moment(of.missing)} 起未再检出该问题，持续一段时间后视为已解决</span>
        )}
      </Pair>
      <Pair label="开始时间">{moment(of.since)}</Pair>
      <Pair label="承办单位">{of.court || of.unit_name || "系统"}</Pair>
      {of.people && (
        <Pair label="当前办理人">
          <IncidentPeople people={of.people} />
        </Pair>
      )}
      {of.basis?.text && <Pair label="依据">{of.basis.text}</Pair>}
      {of.facts?.process && <Pair label="相关程序">{of.facts.process}</Pair>}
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
  const operates = useOperates();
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
            {operates && incident.count > 1 && incident.state !== "resolved" && (
              <Link to={batchLink("incidents", { kind: incident.kind, id: incident.id })}>
                批量处置（{incident.count} 件）…
              </Link>
            )}
          </>
        )}
      </LoadedList>
    </section>
  );
}

function History({ detail }: { detail: IncidentDetail }) {
  return (
    <section className="stack" aria-labelledby="incident-history">
      <h2 id="incident-history">处置记录</h2>
      <ol className="incident-history">
        {[...detail.history].reverse().map((e, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines of a history have no other name
          <li key={detail.history.length - i}>
            <span className="muted num">{moment(e.at)}</span>
            <span className="pre">
              <strong>{e.by_name || "系统"}</strong> {e.text}
            </span>
          </li>
        ))}
      </ol>
    </section>
  );
}
