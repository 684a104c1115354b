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
      extra={recovery ? "请输入手机上显示的 6 位数字。无法使用手机时，可输入恢复码。" : undefined}
      rules={[{ required: true, message: "请填写动态口令" }]}
    >
      <Input autoComplete="one-time-code" autoFocus={autoFocus} maxLength={32} size={size} />
    </Form.Item>
  );
}
