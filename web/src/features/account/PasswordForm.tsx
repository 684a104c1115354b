import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Form, Input } from "antd";
import { api, once } from "../../api/client";
import { errorMessage } from "../../api/errors";

interface Values {
  old: string;
  new: string;
  again: string;
}

/** With `quiet` its button is not filled, for a page that has another main button. */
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
      <Form.Item name="old" label="现在的密码" rules={[{ required: true, message: "请填写现在的密码" }]}>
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

/** The fields `new` and `again` of a form: a password that the user chooses, and its repetition. */
export function NewPasswordFields({ label }: { label: string }) {
  return (
    <>
      <Form.Item
        name="new"
        label={label}
        extra="至少 12 位，大写字母、小写字母、数字、符号要有三种。"
        rules={[{ required: true, message: `请填写${label}` }]}
      >
        <Input.Password autoComplete="new-password" maxLength={256} />
      </Form.Item>
      <Form.Item
        name="again"
        label={`再填一次${label}`}
        dependencies={["new"]}
        rules={[
          { required: true, message: "请再填一次" },
          ({ getFieldValue }) => ({
            validator: (_, v) =>
              !v || v === getFieldValue("new")
                ? Promise.resolve()
                : Promise.reject(new Error(`两次填写的${label}不一样`)),
          }),
        ]}
      >
        <Input.Password autoComplete="new-password" maxLength={256} />
      </Form.Item>
    </>
  );
}
