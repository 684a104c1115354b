import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Modal } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { Unit } from "../../api/types";
import { useMe } from "../../app/session";
import { ChoiceField } from "../../components/ChoiceField";
import { useUnits } from "../../components/useUnits";
import { levels } from "../../lib/names";
import { districtUnits, unitGroups } from "../../lib/units";

export type Action = "move" | "merge";

export const parentLevels: Record<string, string | undefined> = {
  district: "city",
  department: "district",
  street: "district",
  community: "street",
};

/** Moves or merges a unit, after showing what that will change. */
export function UnitReorganise({ unit, action, onClose }: { unit: Unit; action: Action; onClose: () => void }) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const all = useUnits().data ?? [];
  const { posts } = useMe();
  const [to, setTo] = useState<string>();
  const path = { code: unit.code };
  const body = { action, to: to ?? "" };
  const preview = useQuery({
    queryKey: ["reorganisation", unit.code, body],
    queryFn: () => data(api.POST("/api/v1/units/{code}/reorganisation/preview", { params: { path }, body })),
    enabled: to !== undefined,
    retry: false,
    gcTime: 0,
  });
  const save = useMutation({
    mutationFn: () => data(api.POST("/api/v1/units/{code}/reorganisation", { params: { header: once(), path }, body })),
    onSuccess: async (done) => {
      onClose();
      message.success(`已保存：${done.summary}`);
      await client.invalidateQueries({ predicate: (query) => query.queryKey[0] !== "reorganisation" });
    },
  });
  const level = action === "merge" ? unit.level : (parentLevels[unit.level] ?? "");
  const near = action === "move" && unit.level !== "community" ? all : districtUnits(all, posts);
  const targets = near.filter(
    (u) => u.level === level && !u.disabled && u.code !== unit.code && u.code !== unit.parent,
  );
  const error = save.error ?? preview.error;
  const word = action === "merge" ? "合并" : "划转";
  return (
    <Modal
      open
      title={`${word}「${unit.name}」`}
      okText={`确认${word}`}
      okButtonProps={{ disabled: !preview.isSuccess, danger: action === "merge" }}
      confirmLoading={save.isPending}
      onOk={() => save.mutate()}
      onCancel={onClose}
    >
      <div className="stack">
        <ChoiceField
          label={`${action === "merge" ? "并入" : "划入"}的${levels[level]}`}
          value={to}
          loading={preview.isFetching}
          showSearch={{ optionFilterProp: "label" }}
          placeholder="输入名称查找"
          options={unitGroups(targets, all).map(({ label, options }) => ({ label, title: label, options }))}
          onChange={(code: string) => {
            save.reset();
            setTo(code);
          }}
          style={{ width: "100%" }}
        />
        {targets.length === 0 && (
          <Alert type="info" showIcon title={`暂无其他${levels[level]}。请先「新建单位」，再${word}。`} />
        )}
        {error && <Alert type="warning" showIcon title={errorMessage(error)} />}
        {preview.data && (
          <section aria-label="变更内容">
            <strong>{preview.data.summary}，变更内容如下：</strong>
            <ul className="unit-changes">
              {preview.data.changes.map((line) => (
                <li key={line}>{line}</li>
              ))}
            </ul>
            <p className="muted">以上变更尚未保存。</p>
          </section>
        )}
      </div>
    </Modal>
  );
}
