import { useQueryClient } from "@tanstack/react-query";
import { App, Button, Checkbox, Form } from "antd";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { SignInRules } from "../../api/types";
import { useButtonMutation } from "../../api/useWrite";
import { Loaded } from "../../components/Loaded";
import { NumberInput } from "../../components/NumberInput";
import { useRead } from "../../components/useRead";

/** Edits the installation's rules for passwords and second factors. */
export function SignInSection() {
  const query = useRead(keys.signInRules, () => api.GET("/api/v1/session/rules"));
  return (
    <div className="panel-form">
      <Loaded query={query}>{(rules) => <RulesForm rules={rules} />}</Loaded>
    </div>
  );
}

function RulesForm({ rules }: { rules: SignInRules }) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const [form] = Form.useForm<SignInRules>();
  const save = useButtonMutation({
    mutationFn: (body: SignInRules) => data(api.PUT("/api/v1/session/rules", { params: { header: once() }, body })),
    onSuccess: (saved) => {
      client.setQueryData(keys.signInRules, saved);
      form.setFieldsValue(saved);
      message.success("登录规则已保存");
    },
  });
  return (
    <Form
      form={form}
      layout="vertical"
      requiredMark={false}
      initialValues={rules}
      onFinish={(v) => save.mutate({ ...v, revision: form.getFieldValue("revision") })}
    >
      <Form.Item
        name="factor"
        valuePropName="checked"
        extra="建议启用。尚未设置动态口令的人员可在下次登录时设置，不影响登录。"
      >
        <Checkbox>运行监控、系统管理、审计岗位必须使用动态口令</Checkbox>
      </Form.Item>
      <Form.Item name="initial" valuePropName="checked">
        <Checkbox>新账号首次登录时须修改初始密码</Checkbox>
      </Form.Item>
      <Form.Item
        name="again"
        valuePropName="checked"
        extra="重要操作指终止办件、重置他人密码等不可撤销的操作。已启用动态口令的人员一律输入动态口令。"
      >
        <Checkbox>登录超过 10 分钟后，执行重要操作前须再次输入密码</Checkbox>
      </Form.Item>
      <Form.Item
        name="days"
        label="密码有效期"
        extra="0 表示不过期。"
        rules={[{ required: true, message: "请填写天数" }]}
      >
        <NumberInput min={0} max={3650} unit="天" />
      </Form.Item>
      <Form.Item
        name="former"
        label="禁止重复使用的历史密码个数"
        extra="最多 10 个。填 0 时，新密码只需与当前密码不同。"
        rules={[{ required: true, message: "请填写个数" }]}
      >
        <NumberInput min={0} max={10} unit="个" />
      </Form.Item>
      <Button type="primary" htmlType="submit" loading={save.isPending}>
        保存
      </Button>
    </Form>
  );
}
