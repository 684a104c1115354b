import { DownOutlined, ReloadOutlined } from "@ant-design/icons";
import { App, Button, Dropdown } from "antd";
import { lazy, Suspense, useState } from "react";
import { Link, Navigate, useMatch, useNavigate, useParams } from "react-router";
import { errorMessage } from "../../api/errors";
import { Loaded } from "../../components/Loaded";
import { useFilters } from "../../components/useFilters";
import { useMonitor, useOperates, useRuns, useSweep, useView } from "./api";
import { BatchDialog } from "./BatchDialog";
import { BatchList } from "./BatchList";
import { HealthLink } from "./HealthLink";
import { IncidentDrawer } from "./IncidentDrawer";
import { OpsFilters } from "./OpsFilters";
import { OpsTable } from "./OpsTable";
import { Piles } from "./Piles";
import { Proposals } from "./Proposals";
import { filterOf } from "./rows";
import { Views } from "./Views";
import "./ops.css";

const StepCounts = lazy(() => import("./StepCounts"));

/** The operators' page: a table of what stands still, below the steps at which late work piles up. */
export function Component() {
  const [search] = useFilters();
  const view = search.get("view");
  return view ? <OpenView id={view} /> : <Ops />;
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

/** With `?flow=` the page shows the open cases on the diagram of a procedure, instead of the table. */
function Ops() {
  const { id } = useParams();
  const batch = useMatch("/ops/batches/:id")?.params.id;
  const navigate = useNavigate();
  const [search] = useFilters();
  const monitor = useMonitor(filterOf(search));
  const late = monitor.data?.late_cases;
  return (
    <div className="page ops">
      <div className="ops-head">
        <h1>运行监控</h1>
        <p className="grow muted">
          {Boolean(late) && (
            <Link to="/ops?late=1" className="ops-total">
              超期 <strong className="text-late num">{late}</strong> 件
            </Link>
          )}
          <Checked />
        </p>
        <More />
        <HealthLink />
      </div>
      <Proposals />
      {search.has("flow") ? (
        <Suspense>
          <StepCounts />
        </Suspense>
      ) : (
        <Loaded query={monitor} rows={12}>
          {(table) => (
            <>
              <Piles piles={table.piles} />
              <section className="panel" aria-label="卡点">
                <OpsFilters table={table} />
                <OpsTable table={table} />
              </section>
            </>
          )}
        </Loaded>
      )}
      <IncidentDrawer id={batch ? undefined : id} rows={monitor.data?.rows ?? []} />
      {batch && <BatchDialog id={batch} onClose={() => navigate("/ops")} />}
    </div>
  );
}

/** Says when the detectors last ran, and lets an operator run them now. If they are late, it says so in words. */
function Checked() {
  const { data, error } = useRuns();
  const sweep = useSweep();
  const { message } = App.useApp();
  const check = async () => {
    try {
      const { done } = await sweep.mutateAsync();
      message.info(done ? "检测完成" : "检测进行中，结果将自动显示");
    } catch (error) {
      message.warning(errorMessage(error));
    }
  };
  const isStale = error || (data && data.fresh.level !== "normal");
  return (
    <>
      <span className={isStale ? "ops-late" : undefined} role="status">
        {error ? "检测情况加载失败" : data?.fresh.text}
      </span>
      {useOperates() && (
        <Button
          type="link"
          size="small"
          icon={<ReloadOutlined aria-hidden />}
          loading={sweep.isPending}
          onClick={check}
        >
          立即检测
        </Button>
      )}
    </>
  );
}

/** The way to the diagram and back, and the menu of what is rarely needed. */
function More() {
  const [search] = useFilters();
  const navigate = useNavigate();
  const [dialog, setDialog] = useState<"batches" | "views">();
  const close = () => setDialog(undefined);
  const items = [
    { key: "resolved", label: "已解决的卡点", onClick: () => navigate("/ops?state=resolved") },
    { key: "batches", label: "批量处置记录", onClick: () => setDialog("batches") },
    { key: "views", label: "保存的视图", onClick: () => setDialog("views") },
  ];
  const kind = search.get("pile")?.split("/")[0] ?? "admission";
  return (
    <>
      {search.has("flow") ? <Link to="/ops">返回列表</Link> : <Link to={`/ops?flow=${kind}`}>各环节在办件</Link>}
      <Dropdown menu={{ items }} trigger={["click"]}>
        <Button type="link" size="small" icon={<DownOutlined aria-hidden />} iconPlacement="end">
          更多
        </Button>
      </Dropdown>
      {dialog === "batches" && <BatchList onClose={close} />}
      {dialog === "views" && <Views query={search.toString()} onClose={close} />}
    </>
  );
}
