import { useQuery } from "@tanstack/react-query";
import { App, Button, Checkbox, Form, Input, Select } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import type { Post } from "../../api/types";
import { CreateModal } from "../../components/CreateModal";
import { type Choice, personChoice, usePeople } from "../../components/usePeople";

type Placement = Pick<Post, "office" | "heads_office" | "superior">;

/**
 * Shows and edits the office in which an appointed person works, and their superior. `waiting` is the message for a
 * change that needs a second person's approval.
 */
export function PlacementLine({ post, waiting, onDone }: { post: Post; waiting: string; onDone: () => void }) {
  const { message } = App.useApp();
  const [editing, setEditing] = useState<Post>(); // the post as it was when the dialog opened
  const { people, search, field } = usePeople(undefined, post.unit, Boolean(editing));
  const found = useQuery({
    queryKey: ["users", "", "superior", post.superior],
    queryFn: () => data(api.GET("/api/v1/users", { params: { query: { text: post.superior } } })),
    enabled: Boolean(post.superior),
  });
  const superior = found.data?.find((p) => p.user === post.superior)?.name ?? post.superior;
  const words = [post.office && post.office + (post.heads_office ? "负责人" : ""), superior && `上级为${superior}`];
  const save = async (placement: Placement) => {
    const body = { ...placement, revision: editing?.revision };
    const params = { header: once(), path: { id: post.id } };
    const { waits } = await data(api.PUT("/api/v1/posts/{id}/placement", { params, body }));
    if (waits) {
      message.info(waiting);
    }
  };
  return (
    <div>
      {words.filter(Boolean).join("，")}
      <Button type="link" size="small" aria-label={`${post.role_name}的科室和上级`} onClick={() => setEditing(post)}>
        科室和上级
      </Button>
      {editing && (
        <CreateModal<Placement>
          open
          title="修改科室和上级"
          initial={editing}
          create={save}
          list={["people"]}
          onCreated={onDone}
          onClose={() => setEditing(undefined)}
        >
          <Form.Item name="office" label="科室">
            <Input maxLength={80} />
          </Form.Item>
          <Form.Item name="heads_office" valuePropName="checked">
            <Checkbox>担任本科室负责人</Checkbox>
          </Form.Item>
          <Form.Item
            name="superior"
            label="分管领导"
            extra="未填写时默认为科室负责人的上级；均未设置时，由单位负责人审批。"
          >
            <Select<string, Choice>
              {...field}
              allowClear
              showSearch={{ filterOption: false, onSearch: search }}
              labelRender={({ value, label }) => (value === post.superior ? superior : label)}
              options={people.filter((p) => p.user !== post.user).map((p) => personChoice(p))}
            />
          </Form.Item>
        </CreateModal>
      )}
    </div>
  );
}
