import { App, Checkbox, Form, Input, Select } from "antd";
import { api, once } from "../../api/client";
import { CreateModal } from "../../components/CreateModal";
import { UnitSelect } from "../../components/UnitSelect";
import { type Choice, personChoice, usePeople } from "../../components/usePeople";
import { type Settings, type System, type Systems, scopes, systemsKey } from "./api";

type Values = Settings & { code: string };

const rates = [60, 300, 1200, 6000];

/** The dialog that creates or edits the service account with which an external system uses the API. */
export function SystemForm({ all, of, onClose }: { all: Systems; of?: System; onClose: () => void }) {
  const { message } = App.useApp();
  const save = ({ code, ...values }: Values) => {
    const settings = { ...values, kinds: values.scopes.includes("cases:start") ? values.kinds : [] };
    return of
      ? api.PUT("/api/v1/service-accounts/{code}", {
          params: { header: once(), path: { code: of.code } },
          body: { ...settings, disabled: of.disabled, revision: of.revision },
        })
      : api.POST("/api/v1/service-accounts", { params: { header: once() }, body: { ...settings, code } });
  };
  return (
    <CreateModal<Values>
      open
      title={of ? `修改「${of.name}」` : "新建对接系统"}
      submit="保存"
      initial={of ?? { scopes: [], kinds: [], per_minute: 300 }}
      create={save}
      list={systemsKey}
      onCreated={() => message.success(of ? "已修改，立即生效" : "已新建，并已通知负责人签发令牌")}
      onClose={onClose}
    >
      <Form.Item
        name="name"
        label="名称"
        extra="该名称将显示在办理记录中"
        rules={[{ required: true, whitespace: true, message: "请填写名称" }]}
      >
        <Input maxLength={40} autoComplete="off" placeholder="如：12345 热线" />
      </Form.Item>
      <Form.Item
        name="code"
        label="代码"
        extra="创建后不可修改"
        rules={[
          { required: true, message: "请填写代码" },
          { pattern: /^\s*[a-z][a-z0-9-]{1,31}\s*$/, message: "请使用 2 至 32 个小写字母、数字或连字符，以字母开头" },
        ]}
      >
        <Input
          maxLength={32}
          autoComplete="off"
          autoCapitalize="none"
          disabled={Boolean(of)}
          placeholder="如：hotline"
        />
      </Form.Item>
      <Form.Item
        name="unit"
        label="所属单位"
        extra="对接系统以该单位的名义发起办件"
        rules={[{ required: true, message: "请选择单位" }]}
      >
        <UnitSelect label="所属单位" width="100%" forNew />
      </Form.Item>
      <Form.Item
        name="responsible"
        label="负责人"
        extra="负责签发和保管令牌。启用三员分立后，您不得指定自己为负责人"
        rules={[{ required: true, message: "请选择负责人" }]}
      >
        <Responsible of={of} />
      </Form.Item>
      <Form.Item
        name="scopes"
        label="权限"
        extra="对接系统始终可查看由其发起或承办的办件，不具有审批、表决和管理权限"
        rules={[{ required: true, message: "请至少选择一项权限" }]}
      >
        <Checkbox.Group className="system-scopes">
          {Object.entries(scopes).map(([scope, [title, hint]]) => (
            <Checkbox key={scope} value={scope}>
              {title} <span className="muted">{hint}</span>
            </Checkbox>
          ))}
        </Checkbox.Group>
      </Form.Item>
      <Kinds all={all} />
      <Form.Item name="per_minute" label="每分钟请求上限">
        <Select
          options={[...new Set([...rates, of?.per_minute ?? 300])].map((value) => ({ value, label: `${value} 次` }))}
        />
      </Form.Item>
    </CreateModal>
  );
}

function Kinds({ all }: { all: Systems }) {
  const chosen = Form.useWatch<string[] | undefined>("scopes");
  if (!chosen?.includes("cases:start")) {
    return null;
  }
  return (
    <Form.Item name="kinds" label="可发起的事项" rules={[{ required: true, message: "请选择事项" }]}>
      <Select
        mode="multiple"
        showSearch={{ optionFilterProp: "label" }}
        options={all.procedures.map((p) => ({ value: p.kind, label: p.name }))}
      />
    </Form.Item>
  );
}

/** Selects a person. The present one is shown by name although the search has not found him. */
function Responsible({
  of,
  ...props
}: {
  of?: System;
  id?: string;
  value?: string;
  onChange?: (user: string) => void;
}) {
  const { people, search, field } = usePeople();
  return (
    <Select<string, Choice>
      {...field}
      {...props}
      showSearch={{ filterOption: false, onSearch: search }}
      options={people.map((p) => personChoice(p))}
      labelRender={({ value, label }) => (value === of?.responsible ? of.responsible_name : label)}
    />
  );
}
