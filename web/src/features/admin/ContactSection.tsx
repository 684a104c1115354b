import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Form, Input } from "antd";
import { useLocation } from "react-router";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { Schemas } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { setupKey } from "./postTypes";

type Contact = Schemas["Contact"];

const fields = ["phone", "office_phone", "mail", "workplace"] as const;

/** Edits the contact details to which a user's reminders are sent. */
export function ContactSection({ user, waiting }: { user: string; waiting: string }) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const [form] = Form.useForm<Contact>();
  const wanted = useLocation().state?.contactOf === user;
  const path = { id: user };
  const queryKey = ["contact", user];
  const query = useQuery({
    queryKey,
    queryFn: () => data(api.GET("/api/v1/users/{id}/contact", { params: { path } })),
    gcTime: 0,
  });
  const save = useMutation({
    mutationFn: (body: Partial<Contact>) =>
      data(api.PUT("/api/v1/users/{id}/contact", { params: { header: once(), path }, body })),
    onSuccess: (saved) => {
      client.setQueryData(queryKey, saved);
      client.invalidateQueries({ queryKey: setupKey });
      form.setFieldsValue(saved);
      if (saved.waits) {
        message.info(`企业微信或钉钉账号的修改${waiting}`);
      } else {
        message.success("联系方式已保存");
      }
    },
  });
  return (
    <section className="stack">
      <h3>联系方式</h3>
      <Loaded query={query}>
        {(kept) => (
          <Form
            form={form}
            name="contact"
            layout="vertical"
            initialValues={kept}
            onFinish={(typed: Contact) =>
              save.mutate(Object.fromEntries(fields.filter((f) => typed[f] !== kept[f]).map((f) => [f, typed[f]])))
            }
          >
            <Form.Item name="phone" label="手机" extra="用于接收短信，也可代替账号登录。">
              <Input autoFocus={wanted} inputMode="tel" autoComplete="off" maxLength={40} />
            </Form.Item>
            <Form.Item name="office_phone" label="办公电话" extra="座机或分机号码。待办超期时显示在「运行监控」。">
              <Input autoComplete="off" maxLength={40} />
            </Form.Item>
            <Form.Item name="mail" label="邮箱">
              <Input inputMode="email" autoComplete="off" maxLength={254} />
            </Form.Item>
            <Form.Item
              name="workplace"
              label="企业微信或钉钉账号"
              extra="通讯录中的账号（UserID），可用于直接登录。修改该账号视同重置密码，系统将通知该人员。"
            >
              <Input autoComplete="off" maxLength={80} />
            </Form.Item>
            <div className="stack">
              {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
              <Button htmlType="submit" className="user-disable" loading={save.isPending}>
                保存联系方式
              </Button>
            </div>
          </Form>
        )}
      </Loaded>
    </section>
  );
}
