import { Form, Input } from "antd";

interface Props {
  name: string;
  autoFocus?: boolean;
  size?: "large";
  /** Whether a recovery code will do too. */
  recovery?: boolean;
}

/** The input for a one-time code of the second factor. */
export function CodeInput({ name, autoFocus, size, recovery = true }: Props) {
  return (
    <Form.Item
      name={name}
      label="动态口令"
      extra={recovery ? "手机上的 6 位数字。手机不在身边，可以用一个恢复码。" : undefined}
      rules={[{ required: true, message: "请填写动态口令" }]}
    >
      <Input autoComplete="one-time-code" autoFocus={autoFocus} maxLength={32} size={size} />
    </Form.Item>
  );
}
