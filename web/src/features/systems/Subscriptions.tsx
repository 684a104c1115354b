import { Button, Form, Input, Select } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import type { Schemas } from "../../api/types";
import { CreateModal } from "../../components/CreateModal";
import { longMoment } from "../../lib/dates";
import { eventTitle, type Subscription, type System, type Systems, systemsKey } from "./api";
import { Pushes } from "./Pushes";
import type { Secret } from "./SecretDialog";
import { WriteButton } from "./WriteButton";

interface Props {
  all: Systems;
  of: System;
  onSecret: (secret: Secret) => void;
}

const states: Record<Subscription["state"], [title: string, color: string]> = {
  active: ["推送中", "accent"],
  paused: ["已暂停", "grey"],
  gone: ["对方已拒收", "red"],
};

const route = "/api/v1/service-accounts/{code}/subscriptions/{id}";

/** Manages the webhook subscriptions of a service account, through which an external system receives case events. */
export function Subscriptions(props: Props) {
  const { all, of } = props;
  const [editing, setEditing] = useState<Subscription | "new">();
  return (
    <section aria-label={`${of.name}的事件订阅`}>
      <div className="system-bar">
        <h3>事件订阅</h3>
        {of.may.subscribe && all.webhooks && (
          <Button size="small" onClick={() => setEditing("new")}>
            新建订阅
          </Button>
        )}
      </div>
      {!all.webhooks && (
        <p className="muted">
          如需推送事件，请运维人员先将对方的域名或 IP 加入 GONGZHI_WEBHOOK_HOSTS。对方也可凭令牌主动获取。
        </p>
      )}
      {all.webhooks && of.subscriptions.length === 0 && (
        <p className="muted">暂无订阅。订阅后，该系统有权查看的办件如有进展，将自动推送。</p>
      )}
      <ul>
        {of.subscriptions.map((s) => (
          <Item key={s.id} {...props} sub={s} onEdit={() => setEditing(s)} />
        ))}
      </ul>
      {editing && (
        <SubscriptionForm
          {...props}
          sub={editing === "new" ? undefined : editing}
          onClose={() => setEditing(undefined)}
        />
      )}
    </section>
  );
}

function Item({ all, of, sub, onSecret, onEdit }: Props & { sub: Subscription; onEdit: () => void }) {
  const [log, setLog] = useState(false);
  const path = { code: of.code, id: sub.id };
  const active = sub.state === "active";
  const [state, color] = of.disabled ? ["对接系统已停用", "grey"] : states[sub.state];
  const pause = async () => {
    await api.PUT(route, { params: { header: once(), path }, body: { paused: active } });
    return active ? "已暂停，恢复后补发暂停期间的事件" : "已恢复";
  };
  const rotate = async () => {
    const made = await data(api.POST(`${route}/secret`, { params: { path } }));
    onSecret({
      title: "新的签名密钥",
      text: made.secret,
      hint: "24 小时内每次推送均附带新旧两个签名，请对方在此期间改用新密钥。",
    });
    return undefined;
  };
  const remove = async () => {
    await api.DELETE(route, { params: { header: once(), path } });
    return "已删除";
  };
  const facts = [
    sub.types.length > 0 ? sub.types.map((t) => eventTitle(all, t)).join("、") : "全部事件",
    sub.waiting > 0 && `${sub.waiting} 个待发送`,
    sub.failed > 0 && `${sub.failed} 个推送失败`,
    sub.not_before && `对方要求 ${longMoment(sub.not_before)} 后重发`,
    sub.former_until && `旧密钥有效期至 ${longMoment(sub.former_until)}`,
  ];
  return (
    <li className="system-line">
      <div>
        <p>
          <span className={`tag tag-${color}`}>{state}</span> {sub.receiver || "地址无法解密，请运维人员核对密钥"}
        </p>
        <p className="muted">{facts.filter(Boolean).join(" · ")}</p>
      </div>
      <div className="row">
        <Button size="small" onClick={() => setLog(true)}>
          推送记录
        </Button>
        {of.may.subscribe && (
          <>
            <Button size="small" onClick={onEdit}>
              修改订阅
            </Button>
            <WriteButton label={active ? "暂停" : "恢复"} write={pause} />
            <WriteButton label="更换密钥" confirm="当前密钥在 24 小时内仍有效，更早的密钥立即失效。" write={rotate} />
            <WriteButton label="删除" danger confirm="未发送的事件和推送记录将一并删除。" write={remove} />
          </>
        )}
      </div>
      {log && <Pushes all={all} of={of} sub={sub} onClose={() => setLog(false)} />}
    </li>
  );
}

type Values = Schemas["NewSubscription"];

function SubscriptionForm({ all, of, sub, onSecret, onClose }: Props & { sub?: Subscription; onClose: () => void }) {
  const [revision] = useState(sub?.revision);
  const save = async (body: Values) => {
    if (sub) {
      const params = { header: once(), path: { code: of.code, id: sub.id } };
      await api.PUT(route, { params, body: { ...body, revision } });
      return;
    }
    const made = await data(
      api.POST("/api/v1/service-accounts/{code}/subscriptions", { params: { path: { code: of.code } }, body }),
    );
    onSecret({
      title: "签名密钥",
      text: made.secret,
      hint: "密钥用于验证推送是否来自本系统。对方完成配置后，请在「推送记录」中发送测试事件。",
    });
  };
  return (
    <CreateModal<Values>
      open
      title={sub ? "修改订阅" : "新建订阅"}
      submit="保存"
      initial={{ url: "", types: sub?.types ?? [] }}
      create={save}
      list={systemsKey}
      onClose={onClose}
    >
      <Form.Item
        name="url"
        label="接收地址"
        extra={sub ? "留空则不修改" : "由对方提供，其域名或 IP 须由运维人员加入白名单"}
        rules={[{ required: !sub, whitespace: !sub, message: "请填写接收地址" }]}
      >
        <Input maxLength={1000} autoComplete="off" inputMode="url" placeholder={sub?.receiver ?? "https://"} />
      </Form.Item>
      <Form.Item name="types" label="事件">
        <Select
          mode="multiple"
          placeholder="默认为全部事件"
          showSearch={{ optionFilterProp: "label" }}
          options={all.events.map((e) => ({ value: e.type, label: `${e.title} ${e.type}` }))}
        />
      </Form.Item>
    </CreateModal>
  );
}
