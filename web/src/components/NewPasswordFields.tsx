import { Form, Input } from "antd";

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
