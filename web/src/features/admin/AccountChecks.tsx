import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Input, Table, type TableColumnsType } from "antd";
import { useState } from "react";
import { api, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { AccountCheck } from "../../api/types";
import { EmptyState, Loaded } from "../../components/Loaded";
import { SearchField } from "../../components/SearchField";
import { useRead } from "../../components/useRead";
import { moment } from "../../lib/dates";

const columns: TableColumnsType<AccountCheck> = [
  {
    title: "账号",
    key: "user",
    render: (_, a) => (
      <>
        <p>
          <strong>{a.name}</strong> <span className="num">{a.user}</span> {a.posts.join("、") || "无岗位"}
        </p>
        {a.changes.map((c) => (
          <p key={c.id} className="muted">
            {c.by} 于 {moment(c.at)} {c.what}
            {c.claimed && c.claimed !== c.at && `，${moment(c.claimed)} 修改密码`}
          </p>
        ))}
        {a.why_not && <p className="muted">{a.why_not}</p>}
      </>
    ),
  },
];

/**
 * Lists the accounts that somebody has created or reset, so that another administrator, operator or auditor can verify
 * them with their owners.
 */
export function AccountChecks() {
  const query = useRead([...keys.users(""), "checks"], () => api.GET("/api/v1/account-checks"));
  return (
    <Loaded query={query}>
      {({ accounts, days }) =>
        accounts.length === 0 ? (
          <EmptyState title="暂无待核实的账号" hint="管理员新建账号或重置密码后，该账号将在此列出。" />
        ) : (
          <div className="panel-pad stack">
            <p className="muted">
              多个账号由同一人新建或重置时，视为同一人在使用，不得共同计票、会签、复核。如未核实，持有人修改密码满{" "}
              {days} 天后自动解除限制。
            </p>
            <Verify accounts={accounts} />
          </div>
        )
      }
    </Loaded>
  );
}

function Verify({ accounts }: { accounts: AccountCheck[] }) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const [text, setText] = useState("");
  const [reason, setReason] = useState("");
  // The accounts as they were when chosen: the server refuses one that has been reset since.
  const [chosen, setChosen] = useState<AccountCheck[]>([]);
  const verify = useMutation({
    mutationFn: () =>
      api.POST("/api/v1/account-checks", {
        params: { header: once() },
        body: { changes: chosen.flatMap((a) => a.changes.map((c) => c.id)), reason },
      }),
    onSuccess: () => message.success(`已核实 ${chosen.length} 个账号`),
    onSettled: () => {
      setChosen([]);
      return client.invalidateQueries({ queryKey: ["users"] });
    },
  });
  const words = text.split(/\s+/);
  const found = accounts.filter((a) => words.every((w) => [a.name, a.user, ...a.posts].join(" ").includes(w)));
  const ready = found.filter((a) => !a.why_not);
  const choose = (users: unknown[]) =>
    setChosen(accounts.filter((a) => users.includes(a.user)).map((a) => chosen.find((c) => c.user === a.user) ?? a));
  return (
    <>
      <div className="row">
        <SearchField
          value={text}
          onSearch={(typed) => setText(typed ?? "")}
          placeholder="姓名、单位或岗位"
          label="查找账号"
          width={220}
        />
        <Button disabled={ready.length === 0} onClick={() => choose([...chosen, ...ready].map((a) => a.user))}>
          全选可核实账号（{ready.length} 个）
        </Button>
      </div>
      <Table<AccountCheck>
        rowKey="user"
        size="small"
        columns={columns}
        dataSource={[...ready, ...found.filter((a) => a.why_not)]}
        pagination={{ pageSize: 10, showSizeChanger: false, hideOnSinglePage: true, size: "small" }}
        locale={{ emptyText: "未找到符合条件的账号" }}
        rowSelection={{
          selectedRowKeys: chosen.map((a) => a.user),
          preserveSelectedRowKeys: true,
          onChange: choose,
          getCheckboxProps: (a) => ({ disabled: Boolean(a.why_not), "aria-label": `选择${a.name}` }),
        }}
      />
      <Input
        aria-label="核实方式"
        placeholder="核实方式（必填），如：逐一电话核实"
        maxLength={200}
        value={reason}
        onChange={(e) => setReason(e.target.value)}
      />
      {verify.error && <Alert type="warning" showIcon title={errorMessage(verify.error)} />}
      <div className="row">
        <Button
          type="primary"
          disabled={chosen.length === 0 || !reason.trim()}
          loading={verify.isPending}
          onClick={() => verify.mutate()}
        >
          确认 {chosen.length} 个账号由本人使用
        </Button>
      </div>
    </>
  );
}
