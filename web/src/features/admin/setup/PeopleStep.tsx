import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Popconfirm, Select } from "antd";
import { useState } from "react";
import { api, data } from "../../../api/client";
import { errorMessage } from "../../../api/errors";
import { HandbookLink } from "../../../components/HandbookLink";
import { reachOf } from "../../../lib/address";
import { fullUrl } from "../../../lib/base";
import type { Setup } from "../postTypes";
import type { StepProps } from "./api";
import { Items, itemsOf } from "./Items";

type Holder = Setup["unclaimed"][number];

/**
 * The setup step that hands out first passwords, and shows the settings that staff need to sign in and get reminders.
 */
export function PeopleStep({ setup }: StepProps) {
  const address = setup.public_url || fullUrl("/");
  return (
    <>
      {reachOf(address) === "loopback" && (
        <Alert
          type="warning"
          showIcon
          title={
            <>
              {address} 仅限本机访问，可先在本机试用。如需从其他电脑登录，请运维人员
              <HandbookLink page="install#https-代理">配置代理</HandbookLink>，再通过新网址发送通知。
            </>
          }
        />
      )}
      {setup.unclaimed.length > 0 && <Notices setup={setup} address={address} />}
      <Items items={itemsOf(setup, "channels", "address")} />
    </>
  );
}

function describe({ name, posts }: Holder): string {
  return `${posts[0]?.unit_name} ${name}（${[...new Set(posts.map((p) => p.role_name))].join("、")}）`;
}

/** A text file with one notice for each person, to be cut apart or forwarded. */
function fileOf(people: Holder[], address: string): string {
  const notices = people.map(
    (p) => `${describe(p)}\r\n请打开 ${address} 登录，并修改初始密码。\r\n账号 ${p.user}　初始密码 ${p.password}`,
  );
  return `data:text/plain;charset=utf-8,${encodeURIComponent(`\ufeff${notices.join("\r\n\r\n")}`)}`;
}

/** Issues first passwords anew, for everybody who has not yet replaced theirs or for some of them. */
function Notices({ setup, address }: { setup: Setup; address: string }) {
  const [users, setUsers] = useState<string[]>([]);
  const issue = useMutation({
    mutationFn: () => data(api.POST("/api/v1/setup/passwords", { body: { district: setup.district, users } })),
  });
  if (issue.data) {
    return (
      <>
        <Alert type="success" showIcon title={`已生成 ${issue.data.length} 份。请立即下载，并分别交给本人。`} />
        <div>
          <Button type="primary" download="登录通知.txt" href={fileOf(issue.data, address)}>
            下载登录通知
          </Button>
        </div>
      </>
    );
  }
  const count = users.length || setup.unclaimed.length;
  return (
    <>
      <div className="row">
        <Select
          mode="multiple"
          aria-label="通知对象"
          className="setup-people"
          placeholder={`默认通知尚未修改初始密码的 ${setup.unclaimed.length} 人，可另行选择`}
          showSearch={{ optionFilterProp: "label" }}
          value={users}
          onChange={setUsers}
          options={setup.unclaimed.map((p) => ({ value: p.user, label: describe(p) }))}
        />
        <Popconfirm
          title={`确认为 ${count} 人生成新的初始密码？`}
          description="此前发放的初始密码将同时失效。"
          okText="生成"
          onConfirm={() => issue.mutate()}
        >
          <Button type="primary" loading={issue.isPending}>
            生成登录通知
          </Button>
        </Popconfirm>
      </div>
      {issue.error && <Alert type="warning" showIcon title={errorMessage(issue.error)} />}
    </>
  );
}
