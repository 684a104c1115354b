import { useQueryClient } from "@tanstack/react-query";
import { App, Button, Form, Input } from "antd";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { SiteInfo } from "../../api/types";
import { useButtonMutation } from "../../api/useWrite";
import { Loaded } from "../../components/Loaded";
import { useRead } from "../../components/useRead";

/** Edits who runs the site, which the public pages and the sign-in page say at their foot. */
export function SiteSection() {
  const query = useRead(keys.siteInfo, () => api.GET("/api/v1/site"));
  return (
    <div className="panel-form">
      <Loaded query={query}>{(info) => <SiteForm info={info} />}</Loaded>
    </div>
  );
}

function SiteForm({ info }: { info: SiteInfo }) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const [form] = Form.useForm<SiteInfo>();
  const save = useButtonMutation({
    mutationFn: (body: SiteInfo) => data(api.PUT("/api/v1/site", { params: { header: once() }, body })),
    onSuccess: (saved) => {
      client.setQueryData(keys.siteInfo, saved);
      form.setFieldsValue(saved);
      message.success("网站信息已保存");
    },
  });
  return (
    <Form
      form={form}
      layout="vertical"
      initialValues={info}
      onFinish={(v) => save.mutate({ ...v, revision: form.getFieldValue("revision") })}
    >
      <Form.Item name="sponsor" label="主办单位" extra="请填写单位全称，与备案信息一致。">
        <Input />
      </Form.Item>
      <Form.Item name="contact" label="联系方式" extra="可对外公开的办公电话、邮箱或地址。">
        <Input />
      </Form.Item>
      <Form.Item name="icp" label="ICP 备案号" extra="如“京ICP备00000000号-1”，自动链接到工业和信息化部备案网站。">
        <Input />
      </Form.Item>
      <Form.Item name="police" label="公安备案号" extra="如“京公网安备11000000000000号”，自动链接到公安备案查询页面。">
        <Input />
      </Form.Item>
      <Form.Item name="site_code" label="网站标识码" extra="仅政府网站填写。">
        <Input />
      </Form.Item>
      <Button type="primary" htmlType="submit" loading={save.isPending}>
        保存
      </Button>
    </Form>
  );
}
