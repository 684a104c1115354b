import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Form, Input } from "antd";
import { api, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { NewPasswordFields } from "../../components/NewPasswordFields";

interface Values {
  old: string;
  new: string;
  again: string;
}

/**
 * The form that changes the user's password. `quiet` gives it a plain button, for a page that has another main button.
 */
export function PasswordForm({ onChanged, quiet }: { onChanged: () => void; quiet?: boolean }) {
  const [form] = Form.useForm<Values>();
  const change = useMutation({
    mutationFn: (v: Values) =>
      api.PUT("/api/v1/session/password", { params: { header: once() }, body: { old: v.old, new: v.new } }),
    onSuccess: () => {
      form.resetFields();
      onChanged();
    },
  });
  return (
    <Form form={form} layout="vertical" requiredMark={false} onFinish={(v) => change.mutate(v)}>
      <Form.Item name="old" label="当前密码" rules={[{ required: true, message: "请填写当前密码" }]}>
        <Input.Password autoComplete="current-password" maxLength={256} />
      </Form.Item>
      <NewPasswordFields label="新密码" />
      {change.error && <Alert type="warning" showIcon title={errorMessage(change.error)} className="account-alert" />}
      <Button type={quiet ? "default" : "primary"} htmlType="submit" loading={change.isPending}>
        修改密码
      </Button>
    </Form>
  );
}
