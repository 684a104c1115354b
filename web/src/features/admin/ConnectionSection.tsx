import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, App, Button, Checkbox, Form, Input, Modal, Select } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { components } from "../../api/schema";
import { useWrite } from "../../api/useWrite";
import { ConfirmRemoval } from "../../components/ConfirmRemoval";
import { CreateModal } from "../../components/CreateModal";
import { EmptyState, Loaded } from "../../components/Loaded";
import "./setup.css";

type Connection = components["schemas"]["ConnectionView"];
type Account = components["schemas"]["ConnectionAccount"];

/** This query key begins with that of procedure definitions, whose editor offers the connections. */
const connectionsKey = ["definitions", "connections"] as const;

/** Manages the connections to external systems, which the steps of a district's own procedures call or wait for. */
export function ConnectionSection() {
  const query = useQuery({
    queryKey: connectionsKey,
    queryFn: () => data(api.GET("/api/v1/connections")),
    staleTime: 0,
  });
  const [editing, setEditing] = useState<Connection | "new">();
  const [secret, setSecret] = useState<string>();
  return (
    <>
      <div className="admin-bar">
        <h2>外部系统</h2>
        <Button type="primary" onClick={() => setEditing("new")}>
          登记外部系统
        </Button>
      </div>
      <Loaded query={query} rows={4}>
        {({ items, accounts }) => (
          <div className="admin-pad stack">
            {items.length === 0 && (
              <EmptyState title="尚未登记外部系统" hint="如 12345 热线、城运平台、物业工单系统。" />
            )}
            <ul>
              {items.map((c) => (
                <Item key={`${c.id} ${c.revision}`} connection={c} accounts={accounts} onEdit={() => setEditing(c)} />
              ))}
            </ul>
            {editing && (
              <ConnectionForm
                connection={editing === "new" ? undefined : editing}
                accounts={accounts}
                onSecret={setSecret}
                onClose={() => setEditing(undefined)}
              />
            )}
          </div>
        )}
      </Loaded>
      <Modal
        open={Boolean(secret)}
        title="签名密钥"
        closable={false}
        footer={
          <Button type="primary" onClick={() => setSecret(undefined)}>
            我已保存
          </Button>
        }
        destroyOnHidden
      >
        <div className="stack">
          <p>请将密钥交给对方技术人员，用于验证消息是否来自本平台。密钥仅显示一次，如有遗失，可在「修改」中更换。</p>
          <Input.TextArea aria-label="签名密钥" readOnly autoSize value={secret} onFocus={(e) => e.target.select()} />
        </div>
      </Modal>
    </>
  );
}

function Item({
  connection: c,
  accounts,
  onEdit,
}: {
  connection: Connection;
  accounts: Account[];
  onEdit: () => void;
}) {
  const params = () => ({ header: once(), path: { id: c.id } });
  const trial = useMutation({
    mutationFn: () => data(api.POST("/api/v1/connections/{id}/trial", { params: params() })),
  });
  const remove = useWrite(connectionsKey, () => api.DELETE("/api/v1/connections/{id}", { params: params() }));
  const error = remove.error ?? trial.error;
  return (
    <li className="setup-line">
      <strong>
        {c.name} {c.disabled && <span className="tag tag-grey">已停用</span>}
      </strong>
      <div>
        <p>{c.url ? `发往 ${c.url.split("?")[0]}${c.has_token ? "，附带令牌" : ""}` : "不发送消息"}</p>
        <p className="muted">
          {c.account ? `通过账号「${accounts.find((a) => a.code === c.account)?.name ?? c.account}」答复` : "无需答复"}{" "}
          · {c.used_by.length > 0 ? `用于：${c.used_by.join("、")}` : "暂无事项使用"}
        </p>
        {c.problem && <Alert type="warning" showIcon title={c.problem} />}
        {trial.data && (
          <Alert
            type={trial.data.arrived ? "success" : "warning"}
            showIcon
            title={trial.data.arrived ? "对方已收到测试消息。" : `未送达：${trial.data.reason}。`}
          />
        )}
        {error && <Alert type="warning" showIcon title={errorMessage(error)} />}
      </div>
      <div className="row">
        {c.url && (
          <Button size="small" aria-label={`测试${c.name}`} loading={trial.isPending} onClick={() => trial.mutate()}>
            发送测试消息
          </Button>
        )}
        <Button size="small" aria-label={`修改${c.name}`} onClick={onEdit}>
          修改
        </Button>
        <ConfirmRemoval
          title={`删除「${c.name}」`}
          description="地址和密钥将一并删除。"
          okText="删除"
          onConfirm={() => remove.mutate()}
        >
          <Button size="small" danger aria-label={`删除${c.name}`} loading={remove.isPending}>
            删除
          </Button>
        </ConfirmRemoval>
      </div>
    </li>
  );
}

interface Values {
  name: string;
  url?: string;
  token?: string;
  account?: string;
  dropToken?: boolean;
  newSecret?: boolean;
  disabled?: boolean;
}

interface FormProps {
  connection?: Connection;
  accounts: Account[];
  onSecret: (secret?: string) => void;
  onClose: () => void;
}

function ConnectionForm({ connection: c, accounts, onSecret, onClose }: FormProps) {
  const { message } = App.useApp();
  const save = async ({ name, url, token, account, dropToken, newSecret, disabled }: Values) => {
    const settings = { url, account, disabled, token: token?.trim() || (dropToken ? "" : undefined) };
    const saved = c
      ? api.PUT("/api/v1/connections/{id}", {
          params: { header: once(), path: { id: c.id } },
          body: { ...settings, revision: c.revision, new_secret: newSecret },
        })
      : api.POST("/api/v1/connections", { params: { header: once() }, body: { ...settings, name } });
    onSecret((await data(saved)).secret);
  };
  return (
    <CreateModal<Values>
      open
      title={c ? `修改「${c.name}」` : "登记外部系统"}
      submit="保存"
      initial={{ name: c?.name, url: c?.url, account: c?.account || undefined, disabled: c?.disabled }}
      create={save}
      list={["definitions"]}
      onCreated={() => message.success(c ? "已修改，下次发送时生效" : "已登记")}
      onClose={onClose}
    >
      <Form.Item
        name="name"
        label="名称"
        extra="该名称供事项引用，登记后不可修改。"
        rules={[{ required: true, whitespace: true, message: "请填写名称" }]}
      >
        <Input maxLength={20} autoComplete="off" placeholder="如：城运平台" disabled={Boolean(c)} />
      </Form.Item>
      <Form.Item name="url" label="接收地址" extra="由对方提供，其域名或 IP 须由运维人员加入白名单。仅接收答复可不填。">
        <Input maxLength={1000} autoComplete="off" inputMode="url" placeholder="https://" />
      </Form.Item>
      <Form.Item
        name="token"
        label="对方提供的令牌"
        extra="仅在对方要求携带令牌（Bearer）时填写。令牌加密保存，不再显示。"
      >
        <Input.Password
          maxLength={2000}
          autoComplete="new-password"
          placeholder={c?.has_token ? "已保存，留空则不修改" : undefined}
        />
      </Form.Item>
      <Form.Item name="account" label="答复账号" extra="需对方答复时选择。账号在「外部接入」中新建，须有权办理待办。">
        <Select
          allowClear
          placeholder="无需答复"
          notFoundContent="暂无可办理待办的账号"
          options={accounts.map((a) => ({ value: a.code, label: a.name }))}
        />
      </Form.Item>
      {c?.has_token && <Tick name="dropToken">不再使用令牌</Tick>}
      {c?.url && <Tick name="newSecret">更换签名密钥，原密钥立即失效</Tick>}
      {c && <Tick name="disabled">停用：不再发送消息或接收答复，相关环节转人工办理</Tick>}
    </CreateModal>
  );
}

function Tick({ name, children }: { name: keyof Values; children: string }) {
  return (
    <Form.Item name={name} valuePropName="checked">
      <Checkbox>{children}</Checkbox>
    </Form.Item>
  );
}
