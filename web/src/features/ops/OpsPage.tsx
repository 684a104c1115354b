import { ReloadOutlined } from "@ant-design/icons";
import { App, Button, Skeleton, Tabs } from "antd";
import { lazy, Suspense } from "react";
import { Navigate, useParams } from "react-router";
import { errorMessage } from "../../api/errors";
import type { IncidentCounts } from "../../api/types";
import { LinkButton } from "../../components/LinkButton";
import { EmptyState, Failure, Loaded } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { PageHead } from "../../components/PageHead";
import { useFilters } from "../../components/useFilters";
import { moment } from "../../lib/dates";
import { compact, oneOf } from "../../lib/filters";
import { AccountChecks } from "./AccountChecks";
import { type IncidentFilter, useIncidentCounts, useIncidents, useOperates, useRuns, useSweep, useView } from "./api";
import { batchLink } from "./batchLink";
import { HealthLink } from "./HealthLink";
import { IncidentDrawer } from "./IncidentDrawer";
import { byKind, incidentStates, kindIn } from "./incidents";
import { KindGroup } from "./KindGroup";
import { KindChips, OpsFilters } from "./OpsFilters";
import { Proposals } from "./Proposals";
import { Views } from "./Views";
import "./ops.css";

const TrendChart = lazy(() => import("./TrendChart"));
const StepCounts = lazy(() => import("./StepCounts"));

interface ViewProps {
  search: URLSearchParams;
  set: ReturnType<typeof useFilters>[1];
}

const states = [...(Object.keys(incidentStates) as (keyof typeof incidentStates)[]), "all"] as const;

/**
 * The operators' page. It lists incidents (causes that block cases), and leads to the actions that fix them (remedies).
 */
export function Component() {
  const { id } = useParams();
  const [search, set] = useFilters();
  const view = search.get("view");
  if (view) {
    return <OpenView id={view} />;
  }
  return (
    <>
      <Ops search={search} set={set} />
      <IncidentDrawer id={id} />
    </>
  );
}

/** Redirects the link to a saved view to the filters that it holds. */
function OpenView({ id }: { id: string }) {
  const query = useView(id);
  return (
    <div className="page">
      <h1>运行监控</h1>
      <Loaded query={query}>{(view) => <Navigate to={`/ops?${view.query}`} replace />}</Loaded>
    </div>
  );
}

/** The page has two views: the incidents, and with `?flow=` the open cases on the steps of a procedure. */
function Ops({ search, set }: ViewProps) {
  const operates = useOperates();
  return (
    <div className="page">
      <PageHead title="运行监控" help={<Checked />}>
        <HealthLink />
        <LinkButton to={operates ? batchLink("incidents", { ...filterOf(search) }) : "/ops/batches"}>
          {operates ? "批量处置…" : "批量处置"}
        </LinkButton>
        <Views query={search.toString()} />
        <SweepButton />
      </PageHead>
      <Proposals />
      <AccountChecks />
      <Tabs
        activeKey={search.has("flow") ? "steps" : "incidents"}
        onChange={(key) => set({ flow: key === "steps" ? "admission" : undefined, step: undefined })}
        destroyOnHidden
        items={[
          { key: "incidents", label: "卡点", children: <Incidents search={search} set={set} /> },
          {
            key: "steps",
            label: "各环节在办件",
            children: (
              <Suspense>
                <StepCounts />
              </Suspense>
            ),
          },
        ]}
      />
    </div>
  );
}

function filterOf(search: URLSearchParams): IncidentFilter {
  return compact({
    kind: kindIn(search),
    state: oneOf(search.get("state"), states),
    unit: search.get("unit") ?? undefined,
    assignee: search.get("assignee") ?? undefined,
    case: search.get("case") ?? undefined,
    text: search.get("text") ?? undefined,
  });
}

function Incidents({ search, set }: ViewProps) {
  const filter = filterOf(search);
  const pages = useIncidents(filter);
  const counts = useIncidentCounts();
  const filtered = Object.keys(filter).length > 0;
  const clear = () => set(Object.fromEntries([...search.keys()].map((k) => [k, undefined])));
  return (
    <div className="stack">
      <KindChips counts={counts.data} value={filter.kind} onChange={(kind) => set({ kind })} />
      <OpsFilters filter={filter} set={set} />
      <div className="ops-columns">
        <div className="panel ops-list">
          <LoadedPages
            pages={pages}
            rows={8}
            empty={<Nothing filtered={filtered} clear={clear} />}
            total="已全部显示。同一办件、同一环节的同类问题合并计为一条。"
          >
            {(rows) =>
              byKind(rows).map((group) => (
                <KindGroup key={group.kind} group={group} filter={filter} search={search.toString()} />
              ))
            }
          </LoadedPages>
        </div>
        <aside className="stack" aria-label="趋势和单位">
          <Aside counts={counts} unit={filter.unit} onUnit={(unit) => set({ unit })} />
        </aside>
      </div>
    </div>
  );
}

function Nothing({ filtered, clear }: { filtered: boolean; clear: () => void }) {
  const runs = useRuns().data?.runs ?? [];
  const at = runs
    .map((r) => r.at)
    .sort()
    .at(-1);
  return filtered ? (
    <EmptyState
      title="暂无符合条件的卡点"
      hint="可放宽筛选条件；默认仅显示未解决的卡点。"
      action={<Button onClick={clear}>清除筛选</Button>}
    />
  ) : (
    <EmptyState
      title="暂无受阻的办件"
      hint={
        at ? `最近一次检测：${moment(at)}。办件受阻时，原因和处置方式将在此列出。` : "尚未检测，可点击「立即检测」。"
      }
    />
  );
}

/** Says when the detectors last ran. If they are late, it says so in words as well as in colour. */
function Checked() {
  const { data, error } = useRuns();
  if (error || !data) {
    return error ? <span className="ops-late">检测情况加载失败</span> : "正在读取检测情况";
  }
  return (
    <span className={data.fresh.level === "normal" ? undefined : "ops-late"} role="status">
      {data.fresh.text}
    </span>
  );
}

function SweepButton() {
  const sweep = useSweep();
  const { message } = App.useApp();
  if (!useOperates()) {
    return null;
  }
  const go = async () => {
    try {
      const { done } = await sweep.mutateAsync();
      message.info(done ? "检测完成" : "检测进行中，结果将自动显示");
    } catch (error) {
      message.warning(errorMessage(error));
    }
  };
  return (
    <Button type="primary" icon={<ReloadOutlined aria-hidden />} loading={sweep.isPending} onClick={go}>
      立即检测
    </Button>
  );
}

interface AsideProps {
  counts: ReturnType<typeof useIncidentCounts>;
  unit?: string;
  onUnit: (unit: string | undefined) => void;
}

function Aside({ counts, unit, onUnit }: AsideProps) {
  if (counts.error && !counts.data) {
    return (
      <div className="panel">
        <Failure error={counts.error} onRetry={() => counts.refetch()} />
      </div>
    );
  }
  if (!counts.data) {
    return <Skeleton active title={false} paragraph={{ rows: 6 }} />;
  }
  return (
    <>
      <section className="panel panel-pad stack" aria-labelledby="ops-trend">
        <h2 id="ops-trend">近 {counts.data.trend.length} 天</h2>
        <Suspense fallback={<Skeleton active title={false} paragraph={{ rows: 3 }} />}>
          <TrendChart days={counts.data.trend} />
        </Suspense>
      </section>
      <section className="panel panel-pad stack" aria-labelledby="ops-units">
        <h2 id="ops-units">按单位</h2>
        <Units counts={counts.data} unit={unit} onUnit={onUnit} />
      </section>
    </>
  );
}

function Units({ counts, unit, onUnit }: { counts: IncidentCounts } & Omit<AsideProps, "counts">) {
  if (counts.units.length === 0) {
    return <p className="muted">暂无未解决的卡点。</p>;
  }
  return (
    <ul className="ops-units">
      {counts.units.map((u) => (
        <li key={u.unit}>
          {u.unit ? (
            <Button
              type="link"
              size="small"
              aria-pressed={unit === u.unit}
              onClick={() => onUnit(unit === u.unit ? undefined : u.unit)}
            >
              {u.name || u.unit}
            </Button>
          ) : (
            <span>系统运行</span>
          )}
          <span className="num">{u.rows} 个问题</span>
        </li>
      ))}
    </ul>
  );
}
