import { Alert, Button } from "antd";
import { useState } from "react";
import { api, once } from "../../api/client";
import { EmptyState, Loaded } from "../../components/Loaded";
import { type System, type Systems, scopes, useSystems } from "./api";
import { type Secret, SecretDialog } from "./SecretDialog";
import { Subscriptions } from "./Subscriptions";
import { SystemForm } from "./SystemForm";
import { Tokens } from "./Tokens";
import { WriteButton } from "./WriteButton";
import "./systems.css";

const refreshEvery = 15_000;

/** The service accounts that the user administers, monitors or is responsible for. */
export function SystemSection() {
  const query = useSystems(refreshEvery);
  const [editing, setEditing] = useState<System | "new">();
  const [secret, setSecret] = useState<Secret>();
  return (
    <Loaded query={query} rows={6}>
      {(all) => (
        <div className="systems">
          <div className="system-bar">
            <h2>对接系统</h2>
            {all.may_create && (
              <Button type="primary" onClick={() => setEditing("new")}>
                新建对接系统
              </Button>
            )}
          </div>
          {all.items.length === 0 && (
            <EmptyState
              title="暂无对接系统"
              hint={all.may_create ? "请点击「新建对接系统」。" : "对接系统由系统管理员新建，并指定负责人。"}
            />
          )}
          {all.items.map((s) => (
            <Card key={s.code} all={all} of={s} onEdit={() => setEditing(s)} onSecret={setSecret} />
          ))}
          {editing && (
            <SystemForm all={all} of={editing === "new" ? undefined : editing} onClose={() => setEditing(undefined)} />
          )}
          {secret && <SecretDialog of={secret} onDone={() => setSecret(undefined)} />}
        </div>
      )}
    </Loaded>
  );
}

interface CardProps {
  all: Systems;
  of: System;
  onEdit: () => void;
  onSecret: (secret: Secret) => void;
}

function Card({ all, of, onEdit, onSecret }: CardProps) {
  const toggle = async () => {
    const { name, unit, responsible, kinds, per_minute, revision } = of;
    await api.PUT("/api/v1/service-accounts/{code}", {
      params: { header: once(), path: { code: of.code } },
      body: { name, unit, responsible, scopes: of.scopes, kinds, per_minute, revision, disabled: !of.disabled },
    });
    return of.disabled ? "已启用" : "已停用";
  };
  const kindName = (kind: string) =>
    `${all.procedures.find((p) => p.kind === kind)?.name ?? "已停用的事项"}（${kind}）`;
  return (
    <article className="system stack" aria-label={of.name}>
      <div className="system-bar">
        <h2>
          {of.name} <code className="muted">{of.code}</code>{" "}
          {of.disabled && <span className="tag tag-grey">已停用</span>}
        </h2>
        {of.may.change && (
          <div className="row">
            <Button size="small" onClick={onEdit}>
              修改
            </Button>
            <WriteButton
              label={of.disabled ? "启用" : "停用"}
              danger={!of.disabled}
              confirm={
                of.disabled
                  ? "未到期的令牌将恢复有效，停用期间的事件将补发。"
                  : "该系统的令牌立即失效，推送同时停止。已发起的办件照常办理。"
              }
              write={toggle}
            />
          </div>
        )}
      </div>
      <div>
        <p>
          {of.unit_name} · 负责人{of.responsible_name} · 每分钟最多 {of.per_minute} 次请求
        </p>
        <p>权限：{of.scopes.map((s) => scopes[s][0]).join("、")}</p>
        {of.kinds.length > 0 && <p>可发起：{of.kinds.map(kindName).join("、")}</p>}
      </div>
      {of.notes.map((note) => (
        <Alert key={note} type="warning" showIcon title={note} />
      ))}
      <Tokens of={of} onSecret={onSecret} />
      <Subscriptions all={all} of={of} onSecret={onSecret} />
    </article>
  );
}
