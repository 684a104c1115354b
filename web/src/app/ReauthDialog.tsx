import { useMutation } from "@tanstack/react-query";
import { Alert, Form, Input, Modal } from "antd";
import { api } from "../api/client";
import { errorMessage } from "../api/errors";
import type { ReauthMethod } from "../api/reauth";
import { CodeInput } from "../components/CodeInput";

interface Values {
  code?: string;
  password?: string;
}

export default function ReauthDialog({ proof, onClose }: { proof: ReauthMethod; onClose: (shown: boolean) => void }) {
  const [form] = Form.useForm<Values>();
  const show = useMutation({
    mutationFn: (body: Values) => api.POST("/api/v1/session/proof", { body }),
    onSuccess: () => onClose(true),
    onError: () => form.resetFields(),
  });
  return (
    <Modal
      open
      title="身份验证"
      okText="确认"
      width={400}
      confirmLoading={show.isPending}
      onOk={() => form.submit()}
      onCancel={() => onClose(false)}
    >
      <Form form={form} layout="vertical" requiredMark={false} onFinish={(v) => show.mutate(v)}>
        <p style={{ marginBottom: 12 }}>该操作影响较大，请验证身份。验证后 10 分钟内无需再次验证。</p>
        {proof === "code" ? (
          <CodeInput name="code" autoFocus />
        ) : (
          <Form.Item name="password" label="登录密码" rules={[{ required: true, message: "请填写密码" }]}>
            <Input.Password autoComplete="current-password" autoFocus maxLength={256} />
          </Form.Item>
        )}
        {show.error && <Alert type="warning" showIcon title={errorMessage(show.error)} />}
      </Form>
    </Modal>
  );
}
