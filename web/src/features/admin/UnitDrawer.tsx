import { useQueryClient } from "@tanstack/react-query";
import { App, Button, Drawer, Form, Input } from "antd";
import { useState } from "react";
import { api, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { Schemas, Unit } from "../../api/types";
import { useButtonMutation } from "../../api/useWrite";
import { ConfirmRemoval } from "../../components/ConfirmRemoval";
import { Pair } from "../../components/Pair";
import { useUnitName } from "../../components/useUnitName";
import { levels } from "../../lib/names";
import { type Action, parentLevels, UnitReorganise } from "./UnitReorganise";
import "./units.css";

type Change = Schemas["UnitChange"];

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
      <Pair label="编码" className="num">
        {unit.code}
      </Pair>
      <Pair label="层级">
        {levels[unit.level] ?? unit.level}
        {alone && "。当前由街道单独使用本系统，区级岗位也设在街道；如需纳入区级管理，请新建所属区后办理「划转」"}
      </Pair>
      <Pair label="上级">{unit.parent ? unitName(unit.parent) : "无"}</Pair>
      {pastNames.size > 0 && <Pair label="曾用名">{[...pastNames].join("、")}</Pair>}
      <Pair label="状态">
        {unit.merged_into ? `已并入「${unitName(unit.merged_into)}」，未办结事项由该单位继续办理` : state}
      </Pair>
    </dl>
  );
}

function Changes({ unit }: { unit: Unit }) {
  const [action, setAction] = useState<Action>();
  const client = useQueryClient();
  const { message } = App.useApp();
  const change = useButtonMutation({
    mutationFn: (body: Change) =>
      api.PUT("/api/v1/units/{code}", { params: { header: once(), path: { code: unit.code } }, body }),
    onSuccess: async () => {
      await client.invalidateQueries({ queryKey: keys.units });
      message.success("已修改");
    },
  });
  return (
    <>
      <Form layout="inline" initialValues={{ name: unit.own_name }} onFinish={(v: Change) => change.mutate(v)}>
        <Form.Item name="name" label="名称" rules={[{ required: true, whitespace: true, message: "请填写名称" }]}>
          <Input maxLength={80} />
        </Form.Item>
        <Button htmlType="submit">更名</Button>
      </Form>
      <p className="muted">更名立即生效。已办结的办件、已发布的公告和办理记录中的名称不变。</p>
      <div className="row">
        {parentLevels[unit.level] && <Button onClick={() => setAction("move")}>划转至其他上级…</Button>}
        {unit.level !== "city" && unit.level !== "district" && (
          <Button onClick={() => setAction("merge")}>并入其他单位…</Button>
        )}
      </div>
      {action && <UnitReorganise unit={unit} action={action} onClose={() => setAction(undefined)} />}
      {unit.disabled ? (
        <Button className="user-disable" onClick={() => change.mutate({ disabled: false })}>
          恢复使用
        </Button>
      ) : (
        <ConfirmRemoval
          title="停用该单位"
          description="停用后不再接收新的办件、待办和任职；现有待办照常办理。"
          okText="停用"
          onConfirm={() => change.mutate({ disabled: true })}
        >
          <Button danger className="user-disable">
            停用单位
          </Button>
        </ConfirmRemoval>
      )}
    </>
  );
}
