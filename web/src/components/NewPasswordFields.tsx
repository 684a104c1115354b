import { Form, Input } from "antd";

/** The fields `new` and `again` of a form: a password that the user chooses, and its repetition. */
export function NewPasswordFields({ label }: { label: string }) {
  return (
    <>
      <Form.Item
        name="new"
        label={label}
        extra="至少 12 位，须包含大写字母、小写字母、数字、符号中的三种。"
        rules={[{ required: true, message: `请填写${label}` }]}
      >
        <Input.Password autoComplete="new-password" maxLength={256} />
      </Form.Item>
      <Form.Item
        name="again"
        label={`确认${label}`}
        dependencies={["new"]}
        rules={[
          { required: true, message: "请再次输入" },
          ({ getFieldValue }) => ({
            validator: (_, v) =>
              !v || v === getFieldValue("new")
                ? Promise.resolve()
                : Promise.reject(new Error(`两次填写的${label}不一致`)),
          }),
        ]}
      >
        <Input.Password autoComplete="new-password" maxLength={256} />
      </Form.Item>
    </>
  );
}
