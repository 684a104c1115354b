import { App, Form, Input } from "antd";
import { api, once } from "../api/client";
import type { Schemas } from "../api/types";
import { CreateModal } from "./CreateModal";

type Values = Schemas["NewUser"];

interface Props {
  open: boolean;
  onClose: () => void;
  /** The person's name, if it is known. */
  name?: string;
  /** Called with the login of the new account, which needs a post next. */
  onCreated?: (user: string) => void;
}

/** The dialog that creates a user account. */
export function UserForm({ onCreated, name, ...props }: Props) {
  const { message } = App.useApp();
  const create = async (body: Values) => {
    await api.POST("/api/v1/users", { params: { header: once() }, body });
    onCreated?.(body.id);
  };
  return (
    <CreateModal
      title="新建账号"
      initial={{ name }}
      create={create}
      list={["users"]}
      onCreated={() => message.success("账号已创建，请继续设置任职岗位")}
      {...props}
    >
      <Form.Item
        name="id"
        label="账号"
        extra="小写字母、数字、点、下划线、连字符，用于登录"
        rules={[
          { required: true, message: "请填写账号" },
          { pattern: /^[a-z0-9][a-z0-9._-]{1,63}$/, message: "请用 2 至 64 个小写字母、数字、点、下划线或连字符" },
        ]}
      >
        <Input autoComplete="off" maxLength={64} />
      </Form.Item>
      <Form.Item name="name" label="姓名" rules={[{ required: true, message: "请填写姓名" }]}>
        <Input autoComplete="off" maxLength={50} />
      </Form.Item>
      <Form.Item name="password" label="初始密码" rules={[{ required: true, message: "请填写初始密码" }]}>
        <Input.Password autoComplete="new-password" maxLength={256} />
      </Form.Item>
    </CreateModal>
  );
}
