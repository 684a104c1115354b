import { useMutation, useQueryClient } from "@tanstack/react-query";
import { App, Button, Drawer, Form, Input, Popconfirm } from "antd";
import { useState } from "react";
import { api, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { Unit } from "../../api/types";
import { useUnitName } from "../../components/useUnitName";
import { levels } from "../../lib/names";
import { type Action, parentLevels, UnitReorganise } from "./UnitReorganise";
import "./units.css";

interface Change {
  name?: string;
  disabled?: boolean;
}

/** What can be changed about a unit: its name, its place in the tree, and whether it is in use. */
export function UnitDrawer({ unit, onClose }: { unit?: Unit; onClose: () => void }) {
  return (
    <Drawer open={Boolean(unit)} onClose={onClose} title={unit?.name} size={480}>
      {unit && (
        <div className="stack unit-details" key={unit.code}>
          <Facts unit={unit} />
          {!unit.merged_into && <Changes unit={unit} />}
        </div>
      )}
    </Drawer>
  );
}

function Facts({ unit }: { unit: Unit }) {
  const unitName = useUnitName();
  const pastNames = new Set(
    unit.former?.map((f) => f.name).filter((name) => name !== unit.name && name !== unit.own_name),
  );
  const state = unit.disabled ? "已停用，不再接收新的办件、待办和任职" : "在用";
  const alone = unit.level === "street" && unit.district === unit.code;
  return (
    <dl className="pairs">
      <dt>编码</dt>
      <dd className="num">{unit.code}</dd>
      <dt>层级</dt>
      <dd>
        {levels[unit.level] ?? unit.level}
        {alone && "。单独使用，区级岗位也设在街道；要加入区，先新建区，再「划转」"}
      </dd>
      <dt>上级</dt>
      <dd>{unit.parent ? unitName(unit.parent) : "没有"}</dd>
      {pastNames.size > 0 && (
        <>
          <dt>曾用名</dt>
          <dd>{[...pastNames].join("、")}</dd>
        </>
      )}
      <dt>状态</dt>
      <dd>{unit.merged_into ? `已并入「${unitName(unit.merged_into)}」，没办完的事由它接着办` : state}</dd>
    </dl>
  );
}

function Changes({ unit }: { unit: Unit }) {
  const [action, setAction] = useState<Action>();
  const client = useQueryClient();
  const { message } = App.useApp();
  const change = useMutation({
    mutationFn: (body: Change) =>
      api.PUT("/api/v1/units/{code}", { params: { header: once(), path: { code: unit.code } }, body }),
    onSuccess: async () => {
      await client.invalidateQueries({ queryKey: keys.units });
      message.success("已修改");
    },
    onError: (error) => message.warning(errorMessage(error)),
  });
  return (
    <>
      <Form layout="inline" initialValues={{ name: unit.own_name }} onFinish={(v: Change) => change.mutate(v)}>
        <Form.Item name="name" label="名称" rules={[{ required: true, whitespace: true, message: "请填写名称" }]}>
          <Input maxLength={80} />
        </Form.Item>
        <Button htmlType="submit">改名</Button>
      </Form>
      <p className="muted">改名立即生效。已办结的办件、发出的公告和写进经过的名称不变。</p>
      <div className="row">
        {parentLevels[unit.level] && <Button onClick={() => setAction("move")}>划转到别的上级…</Button>}
        {unit.level !== "city" && unit.level !== "district" && (
          <Button onClick={() => setAction("merge")}>并入别的单位…</Button>
        )}
      </div>
      {action && <UnitReorganise unit={unit} action={action} onClose={() => setAction(undefined)} />}
      {unit.disabled ? (
        <Button className="user-disable" onClick={() => change.mutate({ disabled: false })}>
          恢复使用
        </Button>
      ) : (
        <Popconfirm
          title="停用这个单位"
          description="停用后不再接收新的办件、待办和任职；手上的待办照常办完。"
          okText="停用"
          cancelText="保留"
          okButtonProps={{ danger: true }}
          onConfirm={() => change.mutate({ disabled: true })}
        >
          <Button danger className="user-disable">
            停用单位
          </Button>
        </Popconfirm>
      )}
    </>
  );
}
