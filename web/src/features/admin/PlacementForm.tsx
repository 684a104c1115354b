import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, App, AutoComplete, Button, Checkbox, Form, Select } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { Post } from "../../api/types";
import { type Choice, personChoice, usePeople } from "../../components/usePeople";

type Placement = Pick<Post, "office" | "heads_office" | "superior">;

interface Props {
  post: Post;
  /** What to say if a second person must agree. */
  waiting: string;
  onDone: () => void;
}

/** The office and the superior of an appointment, and the button that changes them. */
export function PlacementLine({ post, waiting, onDone }: Props) {
  const [editing, setEditing] = useState(false);
  const found = useQuery({
    queryKey: ["users", "", "superior", post.superior],
    queryFn: () => data(api.GET("/api/v1/users", { params: { query: { text: post.superior } } })),
    enabled: Boolean(post.superior),
  });
  const superior = found.data?.find((p) => p.user === post.superior)?.name ?? post.superior;
  if (editing) {
    return <PlacementForm {...{ post, waiting, onDone, superior }} onClose={() => setEditing(false)} />;
  }
  const words = [post.office && post.office + (post.heads_office ? "的负责人" : ""), superior && `上级是${superior}`];
  return (
    <p>
      {words.filter(Boolean).join("，")}
      <Button type="link" size="small" aria-label={`${post.role_name}的科室和上级`} onClick={() => setEditing(true)}>
        科室和上级
      </Button>
    </p>
  );
}

function PlacementForm({
  post,
  waiting,
  superior,
  onDone,
  onClose,
}: Props & { superior?: string; onClose: () => void }) {
  const { message } = App.useApp();
  const { people, search, field } = usePeople(undefined, post.unit);
  const colleagues = useQuery({
    queryKey: ["users", "", "colleagues", post.unit],
    queryFn: () => data(api.GET("/api/v1/units/{code}/people", { params: { path: { code: post.unit } } })),
  });
  const offices = new Set(colleagues.data?.flatMap((person) => person.posts.flatMap((p) => p.office ?? [])));
  const save = useMutation({
    mutationFn: (body: Placement) =>
      data(api.PUT("/api/v1/posts/{id}/placement", { params: { header: once(), path: { id: post.id } }, body })),
    onSuccess: ({ waits }) => {
      if (waits) {
        message.info(waiting);
      }
      onDone();
      onClose();
    },
  });
  return (
    <Form<Placement> name={post.id} layout="vertical" initialValues={post} onFinish={(v) => save.mutate(v)}>
      <Form.Item name="office" label="科室">
        <AutoComplete allowClear maxLength={80} options={[...offices].map((value) => ({ value }))} />
      </Form.Item>
      <Form.Item name="heads_office" valuePropName="checked">
        <Checkbox>是这个科室的负责人</Checkbox>
      </Form.Item>
      <Form.Item
        name="superior"
        label="分管领导（上级）"
        extra="不填的，找科室负责人的上级；也没有的，由单位负责人审批。"
      >
        <Select<string, Choice>
          {...field}
          allowClear
          showSearch={{ filterOption: false, onSearch: search }}
          labelRender={({ value, label }) => (value === post.superior ? superior : label)}
          options={people.filter((p) => p.user !== post.user).map((p) => personChoice(p))}
        />
      </Form.Item>
      {save.error && <Alert className="post-warning" type="warning" showIcon title={errorMessage(save.error)} />}
      <div className="row">
        <Button htmlType="submit" loading={save.isPending}>
          保存
        </Button>
        <Button onClick={onClose}>不改</Button>
      </div>
    </Form>
  );
}
