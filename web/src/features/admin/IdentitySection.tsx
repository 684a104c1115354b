import { App, Button, Form, Input } from "antd";
import { api, data, once } from "../../api/client";
import { useButtonMutation } from "../../api/useWrite";
import { ConfirmRemoval } from "../../components/ConfirmRemoval";
import { useRead } from "../../components/useRead";

interface Binding {
  login: string;
}

/** Binds a login of the identity provider to an account. It shows nothing where there is no provider. */
export function IdentitySection({ user, waiting }: { user: string; waiting: string }) {
  const { message } = App.useApp();
  const [form] = Form.useForm<Binding>();
  const path = { id: user };
  const identity = useRead(["identity", user], () => api.GET("/api/v1/users/{id}/identity", { params: { path } }));
  const bind = useButtonMutation({
    mutationFn: (body: Binding) =>
      data(api.PUT("/api/v1/users/{id}/identity", { params: { header: once(), path }, body })),
    onSuccess: async ({ waits }, { login }) => {
      await identity.refetch();
      form.resetFields();
      if (waits) {
        message.info(waiting);
      } else {
        message.success(login ? "已绑定，请告知该人员" : "已解除绑定");
      }
    },
  });
  if (!identity.data?.on) {
    return null;
  }
  const { login, signed_in: signedIn, name_taken: nameTaken } = identity.data;
  const unbound = nameTaken ? `登录名 ${user} 已绑定其他账号，本账号须另行绑定` : `按账号名 ${user} 自动匹配登录名`;
  return (
    <section className="stack">
      <h3>统一身份认证</h3>
      <p className="muted" style={{ overflowWrap: "anywhere" }}>
        {login ? `已绑定登录名 ${login}` : unbound}，{signedIn ? "已有登录记录" : "尚未登录"}。
      </p>
      <Form form={form} name="identity" layout="inline" onFinish={(v: Binding) => bind.mutate(v)}>
        <Form.Item
          name="login"
          label="登录名"
          rules={[{ required: true, whitespace: true, message: "请填写该人员的统一身份认证登录名" }]}
        >
          <Input autoComplete="off" maxLength={254} placeholder="office@example.cn" />
        </Form.Item>
        <Button htmlType="submit" loading={bind.isPending}>
          绑定
        </Button>
      </Form>
      {(login || signedIn) && (
        <ConfirmRemoval
          title="解除绑定"
          description="解除后将重新按账号名匹配，已登录的设备将退出。"
          okText="解除"
          onConfirm={() => bind.mutate({ login: "" })}
        >
          <Button className="user-disable">解除绑定</Button>
        </ConfirmRemoval>
      )}
    </section>
  );
}
