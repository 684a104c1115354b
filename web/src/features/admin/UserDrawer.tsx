import { useQueryClient } from "@tanstack/react-query";
import { App, Button, Drawer, Form, Input } from "antd";
import { api, data, once } from "../../api/client";
import type { Person, Post, Schemas } from "../../api/types";
import { useButtonMutation } from "../../api/useWrite";
import { useToday } from "../../app/now";
import { ConfirmRemoval } from "../../components/ConfirmRemoval";
import { Pair } from "../../components/Pair";
import { longDay } from "../../lib/dates";
import { appointments } from "../../lib/posts";
import { ContactSection } from "./ContactSection";
import { Handover } from "./Handover";
import { IdentitySection } from "./IdentitySection";
import { PlacementLine } from "./PlacementLine";
import { PostForm } from "./PostForm";

type Change = Schemas["UserChange"];

/** The drawer in which an administrator edits one account. */
export function UserDrawer({ person, onClose }: { person?: Person; onClose: () => void }) {
  return (
    <Drawer open={Boolean(person)} onClose={onClose} title={person?.name} size={480}>
      {person && <Details key={person.user} person={person} />}
    </Drawer>
  );
}

/** The message for a change to an officer's account, which another officer must confirm. */
const waiting = "已提交，由另一岗位的人员在「运行监控」→「待复核的事项」中同意后生效";

function Details({ person }: { person: Person }) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const [passwordForm] = Form.useForm<Change>();
  const reload = () => client.invalidateQueries({ queryKey: ["users"] });
  const change = useButtonMutation({
    mutationFn: (body: Change) =>
      data(api.PUT("/api/v1/users/{id}", { params: { header: once(), path: { id: person.user } }, body })),
    onSuccess: async ({ waits }, { password }) => {
      await reload();
      passwordForm.resetFields();
      if (waits) {
        message.info(waiting);
      } else {
        message.success(password ? "密码已重置，请告知该人员" : "已修改");
      }
    },
  });
  const resetFactor = useButtonMutation({
    mutationFn: () =>
      data(api.DELETE("/api/v1/users/{id}/factor", { params: { header: once(), path: { id: person.user } } })),
    onSuccess: ({ waits }) => (waits ? message.info(waiting) : message.success("动态口令已清除，请告知该人员重新设置")),
  });
  return (
    <div className="stack user-details">
      <dl className="pairs">
        <Pair label="账号" className="num">
          {person.user}
        </Pair>
        <Pair label="状态">{person.disabled ? "已停用，无法登录" : "在用"}</Pair>
      </dl>
      <section className="stack">
        <h3>岗位</h3>
        {person.posts.length === 0 && <p className="muted">该账号暂无岗位，无法登录。请在下方安排任职。</p>}
        <ul>
          {appointments(person.posts).map((p) => (
            <PostItem key={p.id} post={p} onEnded={reload} />
          ))}
        </ul>
        <PostForm user={person.user} onDone={reload} />
      </section>
      <Handover user={person.user} />
      <ContactSection user={person.user} waiting={waiting} />
      {!person.disabled && <IdentitySection user={person.user} waiting={waiting} />}
      <section className="stack">
        <h3>账号</h3>
        <Form layout="inline" initialValues={{ name: person.name }} onFinish={(v: Change) => change.mutate(v)}>
          <Form.Item name="name" label="姓名" rules={[{ required: true, message: "请填写姓名" }]}>
            <Input maxLength={50} />
          </Form.Item>
          <Button htmlType="submit">修改姓名</Button>
        </Form>
        <Form form={passwordForm} layout="inline" onFinish={(v: Change) => change.mutate(v)}>
          <Form.Item name="password" label="新密码" rules={[{ required: true, message: "请填写新密码" }]}>
            <Input.Password autoComplete="new-password" maxLength={256} />
          </Form.Item>
          <Button htmlType="submit">重置密码</Button>
        </Form>
        <ConfirmRemoval
          title="清除动态口令"
          description="适用于手机丢失的情形。清除后仅凭密码即可登录，请先核实申请人身份。"
          okText="清除"
          onConfirm={() => resetFactor.mutate()}
        >
          <Button className="user-disable" loading={resetFactor.isPending}>
            清除动态口令
          </Button>
        </ConfirmRemoval>
        {person.disabled ? (
          <Button onClick={() => change.mutate({ disabled: false })}>恢复使用</Button>
        ) : (
          <ConfirmRemoval
            title="停用该账号"
            description="停用后无法登录，其待办将显示为无人可办，请先交接工作。"
            okText="停用"
            onConfirm={() => change.mutate({ disabled: true })}
          >
            <Button danger className="user-disable">
              停用账号
            </Button>
          </ConfirmRemoval>
        )}
      </section>
    </div>
  );
}

/** The three officers approve no requests, so their posts have no office and no superior. */
const officers = ["admin", "operator", "auditor"];

function PostItem({ post, onEnded }: { post: Post; onEnded: () => void }) {
  const { message } = App.useApp();
  const today = useToday();
  const ended = Boolean(post.to && post.to < today);
  const end = useButtonMutation({
    mutationFn: () => api.DELETE("/api/v1/posts/{id}", { params: { header: once(), path: { id: post.id } } }),
    onSuccess: ({ response }) => {
      if (response.status === 202) {
        message.info(waiting);
      }
      onEnded();
    },
  });
  return (
    <li className="post">
      <div>
        <p>
          {post.unit_name} · {post.role_name} {ended && <span className="tag tag-grey">已免去</span>}
        </p>
        <p className="muted">{termOf(post)}</p>
        {!ended && !officers.includes(post.role) && <PlacementLine post={post} waiting={waiting} onDone={onEnded} />}
      </div>
      {!ended && (
        <ConfirmRemoval
          title="免去该岗位"
          description="免去后立即失去该岗位的办理权限。"
          okText="免去"
          onConfirm={() => end.mutate()}
        >
          <Button size="small" danger loading={end.isPending}>
            免去
          </Button>
        </ConfirmRemoval>
      )}
    </li>
  );
}

/** Formats the term of a post. A post that is ended on its first day has an end before its start. */
function termOf(post: Post): string {
  if (post.to && post.to < post.from) {
    return `${longDay(post.from)}任职，当日免职`;
  }
  return `${longDay(post.from)}起${post.to ? `，至 ${longDay(post.to)}` : ""}`;
}
