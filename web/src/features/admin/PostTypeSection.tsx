import { Alert, App, Button, Checkbox, Form, Input, Select } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { api, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { Schemas } from "../../api/types";
import { useWrite } from "../../api/useWrite";
import { ConfirmRemoval } from "../../components/ConfirmRemoval";
import { CreateModal } from "../../components/CreateModal";
import { EmptyState, Loaded } from "../../components/Loaded";
import { ProposedLevels } from "./ProposedLevels";
import { type BuiltInPost, type CustomPost, dutyNames, levelNames, usePostTypes } from "./postTypes";
import "./setup.css";

/** The district's custom posts, and what each built-in post does. */
export function PostTypeSection() {
  const query = usePostTypes();
  const [editing, setEditing] = useState<CustomPost | "new">();
  return (
    <>
      <div className="admin-bar">
        <h2>自设岗位</h2>
        <Button type="primary" onClick={() => setEditing("new")}>
          新设岗位
        </Button>
      </div>
      <Loaded query={query} rows={6}>
        {({ built_in: builtIn, custom }) => (
          <div className="admin-pad stack">
            <ProposedLevels />
            {custom.length === 0 && (
              <EmptyState title="暂无自设岗位" hint="请点击「新设岗位」，也可在批量导入时一并新设。" />
            )}
            <ul>
              {custom.map((c) => (
                <CustomItem key={c.id} post={c} builtIn={builtIn} onEdit={() => setEditing(c)} />
              ))}
            </ul>
            <h2>内置岗位和职责</h2>
            <ul>
              {builtIn.map((b) => (
                <li key={b.role} className="setup-line">
                  <strong>{b.name}</strong>
                  <div>
                    <p>{b.does}。</p>
                    <p className="muted">任职单位：{b.where}</p>
                  </div>
                </li>
              ))}
            </ul>
            {editing && (
              <CustomForm
                post={editing === "new" ? undefined : editing}
                builtIn={builtIn}
                onClose={() => setEditing(undefined)}
              />
            )}
          </div>
        )}
      </Loaded>
    </>
  );
}

function CustomItem({ post, builtIn, onEdit }: { post: CustomPost; builtIn: BuiltInPost[]; onEdit: () => void }) {
  const remove = useWrite(["users"], () =>
    api.DELETE("/api/v1/post-types/{id}", { params: { header: once(), path: { id: post.id } } }),
  );
  return (
    <li className="setup-line">
      <strong>{post.title}</strong>
      <div>
        <p>
          {post.level && `${levelNames[post.level]}岗位，`}
          {dutyNames(post.duties, builtIn)}
        </p>
        <p className="muted">
          {post.owner_name}设立 ·{" "}
          {post.holders > 0 ? (
            <Link to={`/admin/users?text=${encodeURIComponent(post.title)}`}>{post.holders} 人在任</Link>
          ) : (
            "暂无任职人员"
          )}
        </p>
        {remove.error && <Alert type="warning" showIcon title={errorMessage(remove.error)} />}
      </div>
      {post.may_change && (
        <div className="row">
          <Button size="small" aria-label={`修改${post.title}`} onClick={onEdit}>
            修改
          </Button>
          <ConfirmRemoval
            title={`删除「${post.title}」`}
            description={
              post.holders > 0
                ? `在任的 ${post.holders} 人将同时免去该岗位，无其他岗位的人员将无法登录。`
                : "该岗位暂无任职人员。"
            }
            okText="删除"
            onConfirm={() => remove.mutate()}
          >
            <Button size="small" danger aria-label={`删除${post.title}`} loading={remove.isPending}>
              删除
            </Button>
          </ConfirmRemoval>
        </div>
      )}
    </li>
  );
}

type Values = Schemas["CustomPostInput"];

const general = ["assistant", "unit.reader", "district.reader"];

function CustomForm({ post, builtIn, onClose }: { post?: CustomPost; builtIn: BuiltInPost[]; onClose: () => void }) {
  const { message } = App.useApp();
  const save = (body: Values) =>
    post
      ? api.PUT("/api/v1/post-types/{id}", {
          params: { header: once(), path: { id: post.id } },
          body: { ...body, version: post.version },
        })
      : api.POST("/api/v1/post-types", { params: { header: once() }, body });
  const groups: [string, (b: BuiltInPost) => boolean][] = [
    ["协助和查阅职责", (b) => general.includes(b.role)],
    ["社区职责", (b) => b.level === "community"],
    ["街道职责", (b) => b.level === "street"],
    ["区级职责", (b) => !b.level && !b.separated && !general.includes(b.role)],
  ];
  return (
    <CreateModal<Values>
      open
      title={post ? `修改「${post.title}」` : "新设岗位"}
      submit="保存"
      initial={{ title: post?.title, level: post?.level, duties: post?.duties ?? [] }}
      create={save}
      list={["users"]}
      onCreated={() =>
        message.success(post ? "已修改，对在任人员立即生效" : "岗位已新设，请在「账号与岗位」中安排任职")
      }
      onClose={onClose}
    >
      <Form.Item name="title" label="名称" rules={[{ required: true, whitespace: true, message: "请填写名称" }]}>
        <Input maxLength={20} autoComplete="off" placeholder="如：社区工作者" />
      </Form.Item>
      <Form.Item name="level" label="层级" extra="选择层级后，该岗位可发起、办理本区自定义事项。层级选定后不可修改。">
        <Select
          allowClear
          disabled={Boolean(post?.level)}
          placeholder="选填；如需在事项中使用该岗位，则必须选择"
          options={Object.entries(levelNames).map(([value, label]) => ({ value, label }))}
        />
      </Form.Item>
      <Form.Item
        name="duties"
        label="职责"
        extra="未配置职责时，任职人员仅办理指定给该岗位或其个人的待办。系统管理、运行监控、审计须单独任命。"
      >
        <Checkbox.Group className="duties">
          {groups.map(([title, has]) => (
            <fieldset key={title}>
              <legend>{title}</legend>
              {builtIn.filter(has).map((b) => (
                <Checkbox key={b.role} value={b.role}>
                  {b.name} <span className="muted">{b.does}</span>
                </Checkbox>
              ))}
            </fieldset>
          ))}
        </Checkbox.Group>
      </Form.Item>
    </CreateModal>
  );
}
