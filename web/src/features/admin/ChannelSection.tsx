import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Checkbox, Select } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { components } from "../../api/schema";
import { Loaded } from "../../components/Loaded";
import { useRead } from "../../components/useRead";
import "./channels.css";

type Plan = components["schemas"]["ChannelPlan"];
type Route = Plan["routes"][number]["default"];

const queryKey = ["notify", "channels"];

const smsRules: { value: Route["sms"]; label: string }[] = [
  { value: "never", label: "不发短信" },
  { value: "fallback", label: "无其他渠道时发送短信" },
  { value: "always", label: "始终发短信" },
];

/** Sets the district's default channels for each kind of notification. They apply to users who have chosen none. */
export function ChannelSection() {
  const query = useRead(queryKey, () => api.GET("/api/v1/notify/channels"));
  return (
    <Loaded query={query} rows={8}>
      {(plan) => <PlanEditor plan={plan} />}
    </Loaded>
  );
}

function PlanEditor({ plan }: { plan: Plan }) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const [edits, setEdits] = useState<Record<string, Route>>({});
  const [revision, setRevision] = useState<number>(); // of the plan on which the edits began
  const edit = (next: Record<string, Route>) => {
    setRevision(revision ?? plan.revision);
    setEdits(next);
  };
  const rows = plan.routes.map((r) => ({ ...r, ...edits[r.kind] }));
  const changed = rows.filter((r, i) => !same(r, plan.routes[i]));
  const save = useMutation({
    mutationFn: () => {
      const routes = changed.map(({ kind, workplace, mail, sms }) => ({ kind, workplace, mail, sms }));
      return data(api.PUT("/api/v1/notify/channels", { params: { header: once() }, body: { routes, revision } }));
    },
    onSuccess: (saved) => {
      client.setQueryData(queryKey, saved);
      setEdits({});
      setRevision(undefined);
      message.success("通知渠道已保存");
      return client.invalidateQueries({ queryKey: ["notify", "choice"] });
    },
  });
  const unready = plan.available.filter((c) => !c.ready && c.channel !== "webhook").map((c) => c.title);
  return (
    <div className="admin-pad stack">
      {unready.length > 0 && (
        <Alert type="info" showIcon title={`尚未配置：${unready.join("、")}。可预先选择，运维人员配置后开始发送。`} />
      )}
      <ul className="routes">
        {rows.map(({ kind, title, workplace, mail, sms }) => {
          const change = (part: Partial<Route>) => edit({ ...edits, [kind]: { workplace, mail, sms, ...part } });
          return (
            <li key={kind}>
              <strong>{title}</strong>
              <Checkbox
                aria-label={`通过企业微信或钉钉发送${title}`}
                checked={workplace}
                onChange={(e) => change({ workplace: e.target.checked })}
              >
                企业微信或钉钉
              </Checkbox>
              <Checkbox
                aria-label={`通过邮件发送${title}`}
                checked={mail}
                onChange={(e) => change({ mail: e.target.checked })}
              >
                邮件
              </Checkbox>
              <Select
                aria-label={`${title}短信设置`}
                value={sms}
                options={smsRules}
                onChange={(rule) => change({ sms: rule })}
              />
            </li>
          );
        })}
      </ul>
      {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
      <div className="row routes-bar">
        <Button type="primary" disabled={changed.length === 0} loading={save.isPending} onClick={() => save.mutate()}>
          保存
        </Button>
        <Button
          disabled={rows.every((r) => same(r, r.default))}
          onClick={() => edit(Object.fromEntries(rows.map((r) => [r.kind, r.default])))}
        >
          恢复默认
        </Button>
        {changed.length > 0 && <span className="muted">已修改 {changed.length} 项，尚未保存</span>}
      </div>
    </div>
  );
}

function same(a: Route, b?: Route): boolean {
  return a.workplace === b?.workplace && a.mail === b.mail && a.sms === b.sms;
}
