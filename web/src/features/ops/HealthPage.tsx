import { CheckCircleOutlined, CloseCircleOutlined, WarningOutlined } from "@ant-design/icons";
import { useQuery } from "@tanstack/react-query";
import { Table, type TableColumnsType } from "antd";
import type { ReactNode } from "react";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { HealthVerdict, NotifyHealth, Run } from "../../api/types";
import { useNow } from "../../app/now";
import { EmptyState, Loaded } from "../../components/Loaded";
import { PageHead, Trail } from "../../components/PageHead";
import { moment } from "../../lib/dates";
import { useRuns, useSystemHealth } from "./api";
import { type Figure, Figures, HealthPanels } from "./HealthPanels";
import { formatDuration } from "./incidents";
import { WorkplacePanel } from "./WorkplacePanel";
import "./ops.css";

const icons: Record<HealthVerdict["level"], ReactNode> = {
  normal: <CheckCircleOutlined aria-hidden />,
  degraded: <WarningOutlined aria-hidden />,
  down: <CloseCircleOutlined aria-hidden />,
};

/** The verdict that replaces the last one while the health cannot be read. */
const unreached: HealthVerdict = {
  level: "degraded",
  word: "降级",
  why: ["未能获取程序、数据库和流程引擎的当前状态，以下为上次结果。"],
};

/** Shows the health of the programs, the database, the engine and the notifications. */
export function Component() {
  const runs = useRuns();
  const machine = useSystemHealth();
  const notify = useQuery({
    queryKey: keys.notifyHealth,
    queryFn: () => data(api.GET("/api/v1/notify/health")),
    refetchInterval: 30_000,
  });
  const now = useNow();
  return (
    <div className="page">
      <PageHead
        title="系统健康"
        trail={<Trail links={{ "/ops": "运行监控" }} here="系统健康" />}
        help={machine.data && `共治 ${machine.data.version}`}
      />
      <Loaded query={machine} rows={2}>
        {(h) => <Verdict of={machine.isError ? unreached : h.verdict} />}
      </Loaded>
      {machine.data?.proxy && (
        <p className="panel panel-pad">
          <WarningOutlined aria-hidden /> 代理服务器 {machine.data.proxy} 未列入
          GONGZHI_TRUSTED_PROXIES：所有用户将被视为同一来源，一人输错密码也可能导致其他用户被锁定。请配置后重启。
        </p>
      )}
      <HealthPanels machine={machine} />
      <section className="panel ops-runs" aria-labelledby="health-runs">
        <h2 id="health-runs">检测</h2>
        <Loaded query={runs} rows={6}>
          {(r) => <RunTable runs={r.runs} now={now} />}
        </Loaded>
      </section>
      <section className="panel panel-pad stack" aria-labelledby="health-notify">
        <h2 id="health-notify">提醒发送</h2>
        <Loaded query={notify} rows={3}>
          {(n) => <Sending of={n} />}
        </Loaded>
      </section>
      <WorkplacePanel />
    </div>
  );
}

function Verdict({ of }: { of: HealthVerdict }) {
  return (
    <div className={`ops-verdict ops-verdict-${of.level}`} role="status">
      <p className="ops-verdict-word">
        {icons[of.level]} {of.word}
      </p>
      {of.why.length === 0 ? (
        <p>检测按时进行，程序、队列、数据库、流程引擎、存储和提醒发送均未发现问题。</p>
      ) : (
        <ul>
          {of.why.map((w) => (
            <li key={w}>{w}</li>
          ))}
        </ul>
      )}
    </div>
  );
}

function RunTable({ runs, now }: { runs: Run[]; now: Date }) {
  const columns: TableColumnsType<Run> = [
    {
      title: "检测",
      key: "title",
      render: (_, r) => (
        <>
          {r.title}
          {r.error && (
            <span className="only-narrow">
              <RunState of={r} />
            </span>
          )}
        </>
      ),
    },
    { title: "最近一次", key: "at", responsive: ["md"], render: (_, r) => <span className="num">{moment(r.at)}</span> },
    {
      title: "最近成功",
      key: "ok",
      render: (_, r) =>
        r.last_ok ? (
          <span className="num nowrap">{formatDuration((now.getTime() - Date.parse(r.last_ok)) / 1000)}前</span>
        ) : (
          <span className="ops-late">从未成功</span>
        ),
    },
    {
      title: "用时",
      key: "took",
      width: 96,
      responsive: ["md"],
      render: (_, r) => <span className="num">{r.took_ms} 毫秒</span>,
    },
    { title: "发现问题", key: "found", width: 80, render: (_, r) => <span className="num">{r.found} 个</span> },
    { title: "结果", key: "error", responsive: ["md"], render: (_, r) => <RunState of={r} /> },
  ];
  return (
    <Table<Run>
      rowKey="kind"
      columns={columns}
      dataSource={runs}
      pagination={false}
      locale={{
        emptyText: <EmptyState title="暂无检测记录" hint="检测每分钟进行一次，也可在运行监控中点击「立即检测」。" />,
      }}
    />
  );
}

function RunState({ of }: { of: Run }) {
  return of.error ? (
    <span>
      <span className="tag tag-yellow">出错</span> <span className="pre">{of.error}</span>
    </span>
  ) : (
    <span className="tag tag-accent">正常</span>
  );
}

function Sending({ of }: { of: NotifyHealth }) {
  const lines: Figure[] = [
    ["待分发", of.outbox, "尚未分配接收人和渠道的提醒"],
    ["待发送", of.queued, "已到发送时间"],
    ["延后发送", of.held, "免打扰时段"],
    ["重试中", of.retrying, "发送失败，正在重试"],
    ["未送达", of.failed, "不再重试"],
    ["无接收人", of.nobody, "岗位空缺"],
  ];
  return (
    <>
      <Figures of={lines} />
      {of.oldest && <p>最早的未发送提醒：{moment(of.oldest)}。</p>}
      <p className="row">
        {of.channels.map((c) => (
          <span key={c.channel}>
            {c.title}：
            {c.ready ? <span className="tag tag-accent">已配置</span> : <span className="tag tag-grey">{c.why}</span>}
          </span>
        ))}
      </p>
    </>
  );
}
