import { Checkbox, Drawer, Grid } from "antd";
import { useEffect, useState } from "react";
import { Link } from "react-router";
import { api, data, once } from "../../api/client";
import { EmptyState, Loaded } from "../../components/Loaded";
import { LoadMore } from "../../components/LoadMore";
import { usePages } from "../../components/usePages";
import { longMoment } from "../../lib/dates";
import { eventTitle, type Push, type Subscription, type System, type Systems, systemsKey } from "./api";
import { WriteButton } from "./WriteButton";

const states: Record<Push["state"], [title: string, color: string]> = {
  pending: ["待发送", "yellow"],
  delivered: ["已送达", "accent"],
  failed: ["推送失败", "red"],
  withheld: ["未发送", "grey"],
};

const route = "/api/v1/service-accounts/{code}/subscriptions/{id}";
const refreshEvery = 2000;

/** The delivery log of a webhook subscription. */
export function Pushes({
  all,
  of,
  sub,
  onClose,
}: {
  all: Systems;
  of: System;
  sub: Subscription;
  onClose: () => void;
}) {
  const [failed, setFailed] = useState(false);
  const path = { code: of.code, id: sub.id };
  const pages = usePages([...systemsKey, sub.id, failed], (after) =>
    data(api.GET(`${route}/deliveries`, { params: { path, query: { after, state: failed ? "failed" : undefined } } })),
  );
  const { refetch } = pages;
  const waiting = pages.data?.some((p) => p.state === "pending");
  useEffect(() => {
    const timer = waiting ? setInterval(refetch, refreshEvery) : undefined;
    return () => clearInterval(timer);
  }, [waiting, refetch]);
  const ping = async () => {
    await api.POST(`${route}/ping`, { params: { header: once(), path } });
    setFailed(false);
    return "已开始发送，结果见下方";
  };
  const resend = async (id?: string) => {
    const { count } = await data(api.POST(`${route}/resend`, { params: { header: once(), path }, body: { id } }));
    return count > 0 ? `正在重发 ${count} 个事件` : "暂无推送失败的事件";
  };
  return (
    <Drawer open onClose={onClose} size={Grid.useBreakpoint().md ? 640 : "100%"} title="推送记录">
      <div className="stack system">
        <p className="muted">{sub.receiver} · 记录保存 30 天</p>
        <div className="row">
          {of.may.operate && <WriteButton label="发送测试事件" write={ping} />}
          {of.may.operate && <WriteButton label="重发全部失败事件" write={() => resend()} />}
          <Checkbox checked={failed} onChange={(e) => setFailed(e.target.checked)}>
            仅显示推送失败
          </Checkbox>
        </div>
        <Loaded query={pages}>
          {(pushes) => (
            <ul>
              {pushes.length === 0 && <EmptyState title="暂无推送记录" />}
              {pushes.map((p) => (
                <li key={p.id} className="system-line">
                  <Delivery title={eventTitle(all, p.type)} of={p} />
                  {of.may.operate && <WriteButton label="重发" write={() => resend(p.id)} />}
                </li>
              ))}
            </ul>
          )}
        </Loaded>
        <LoadMore pages={pages} />
      </div>
    </Drawer>
  );
}

function Delivery({ title, of }: { title: string; of: Push }) {
  const [state, color] = states[of.state];
  const last = of.attempts.at(-1);
  return (
    <div>
      <p>
        <span className={`tag tag-${color}`}>{state}</span> {title}{" "}
        {of.case && of.body ? <Link to={`/cases/${of.case}`}>{of.case}</Link> : of.case}
      </p>
      {last?.error && <p>{last.error}</p>}
      <details>
        <summary className="muted">
          {longMoment(of.queued)}
          {of.attempts.length > 1 && ` · 已尝试 ${of.attempts.length} 次`}
          {of.state === "pending" && of.failures > 0 && ` · ${longMoment(of.due)} 重试`}
        </summary>
        {of.attempts.map((a) => (
          <p key={a.at} className="muted">
            {longMoment(a.at)} {a.error ?? `对方返回 ${a.status}`}
          </p>
        ))}
        <code>{of.body || of.id}</code>
      </details>
    </div>
  );
}
