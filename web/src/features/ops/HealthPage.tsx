import { CheckCircleOutlined, CloseCircleOutlined, WarningOutlined } from "@ant-design/icons";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { HealthVerdict, NotifyHealth } from "../../api/types";
import { Fold } from "../../components/Fold";
import { Loaded } from "../../components/Loaded";
import { Trail } from "../../components/PageHead";
import { moment } from "../../lib/dates";
import { groupBy } from "../../lib/groups";
import { useRuns, useSystemHealth } from "./api";
import { type Figure, Figures, HealthPanels } from "./HealthPanels";
import { Unreached } from "./Unreached";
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

/** Names what has failed among the programs, the database, the engine and the notifications. Figures are folded away. */
export function Component() {
  const machine = useSystemHealth();
  const verdict = machine.data && (machine.isError ? unreached : machine.data.verdict);
  const failed = useRuns().data?.runs.filter((run) => run.error) ?? [];
  const notify = useQuery({
    queryKey: keys.notifyHealth,
    queryFn: () => data(api.GET("/api/v1/notify/health")),
    refetchInterval: 30_000,
  });
  return (
    <div className="page">
      <div>
        <p className="muted page-trail">
          <Trail links={{ "/ops": "运行监控" }} here="系统健康" />
        </p>
        <div className="ops-head">
          <h1>系统健康</h1>
          {verdict && (
            <p className={`ops-verdict-${verdict.level}`} role="status">
              <strong className="ops-verdict-word">
                {icons[verdict.level]} {verdict.word}
              </strong>
            </p>
          )}
        </div>
      </div>
      <Loaded query={machine} rows={2}>
        {({ proxy }) => (
          <ul className="panel panel-pad stack ops-failures">
            {verdict?.why.map((why) => (
              <li key={why}>{why}</li>
            ))}
            {groupBy(failed, (run) => run.error).map(([error, runs]) => (
              <li key={error} className="ops-error">
                {runs.map((run) => run.title).join("、")}：{error}
              </li>
            ))}
            {proxy && (
              <li>
                代理服务器 {proxy} 未列入
                GONGZHI_TRUSTED_PROXIES：所有用户将被视为同一来源，一人输错密码也可能导致其他用户被锁定。请配置后重启。
              </li>
            )}
          </ul>
        )}
      </Loaded>
      <section className="panel panel-pad stack" aria-labelledby="health-notify">
        <h2 id="health-notify">提醒发送</h2>
        <Loaded query={notify} rows={1}>
          {(n) => <Sending of={n} />}
        </Loaded>
        <Unreached />
      </section>
      <WorkplacePanel />
      <Fold title="运行数据" summary={machine.data && `共治 ${machine.data.version}，队列、数据库、流程引擎和存储`}>
        <HealthPanels machine={machine} />
      </Fold>
    </div>
  );
}

/** Names the channels, and counts only what has not gone out. */
function Sending({ of }: { of: NotifyHealth }) {
  const lines: Figure[] = [
    ["待分发", of.outbox, of.oldest ? `最早为 ${moment(of.oldest)}` : ""],
    ["待发送", of.queued, "已到发送时间"],
    ["延后发送", of.held, "免打扰时段"],
    ["重试中", of.retrying, "发送失败，正在重试"],
    ["未送达", of.failed, "不再重试"],
  ];
  const ready = of.channels.filter((c) => c.ready).map((c) => c.title);
  const unsent = lines.filter(([, count]) => count !== 0);
  return (
    <>
      <p>{ready.length > 0 ? `已配置的渠道：${ready.join("、")}。` : "尚未配置站外渠道，提醒仅通过站内消息发送。"}</p>
      {unsent.length > 0 && <Figures of={unsent} />}
    </>
  );
}
