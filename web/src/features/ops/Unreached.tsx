import { Button, Drawer } from "antd";
import { useState } from "react";
import { api } from "../../api/client";
import { keys } from "../../api/keys";
import { Loaded } from "../../components/Loaded";
import { Person } from "../../components/Person";
import { PlainTable } from "../../components/PlainTable";
import { useIsNarrow } from "../../components/useIsNarrow";
import { useRead } from "../../components/useRead";
import { moment } from "../../lib/dates";

/** Counts the people whom no outside channel reaches, and the messages that had no recipient. Both open their list. */
export function Unreached() {
  const query = useRead(keys.unreached, () => api.GET("/api/v1/notify/unreached"));
  const [isOpen, setOpen] = useState(false);
  const isNarrow = useIsNarrow();
  return (
    <Loaded query={query} rows={1}>
      {({ people, posts }) => (
        <div className="row">
          <Button onClick={() => setOpen(true)}>仅能收到站内消息 {people.length} 人</Button>
          {posts.length > 0 && (
            <Button onClick={() => setOpen(true)}>无接收人 {posts.reduce((n, p) => n + p.messages, 0)} 条</Button>
          )}
          <Drawer open={isOpen} onClose={() => setOpen(false)} size={isNarrow ? "100%" : 720} title="收不到提醒的人员">
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the drawer scrolls, and has nothing else to focus */}
            <div className="stack" tabIndex={0}>
              {posts.length > 0 && (
                <PlainTable titles={["无人接收的岗位或人员", "通知", "最近一次"]}>
                  {posts.map((p) => (
                    <tr key={p.name + p.last}>
                      <td>{p.name}</td>
                      <td>{p.messages} 条</td>
                      <td>{moment(p.last)}</td>
                    </tr>
                  ))}
                </PlainTable>
              )}
              <p className="muted">
                {people.length > 0
                  ? "以下人员须登录后才能获知新待办。请系统管理员设置通知渠道，或在「账号与岗位」中填写联系方式。"
                  : "在任人员均可通过站外渠道收到提醒。"}
              </p>
              {people.length > 0 && (
                <PlainTable titles={["人员", "原因"]}>
                  {people.map((p) => (
                    <tr key={p.user}>
                      <td>
                        <Person name={p.name} unit={p.unit} />
                      </td>
                      <td>{p.why}</td>
                    </tr>
                  ))}
                </PlainTable>
              )}
            </div>
          </Drawer>
        </div>
      )}
    </Loaded>
  );
}
