import { useQuery } from "@tanstack/react-query";
import { Alert, Button, Table, type TableColumnsType } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import { fetchAllPages } from "../../api/pages";
import type { Person } from "../../api/types";
import { useToday } from "../../app/now";
import { TextFilter } from "../../components/Filters";
import { LinkButton } from "../../components/LinkButton";
import { EmptyState, Loaded } from "../../components/Loaded";
import { useFilters } from "../../components/useFilters";
import { useRead } from "../../components/useRead";
import { appointments } from "../../lib/posts";
import { UserDrawer } from "./UserDrawer";
import { UserForm } from "../../components/UserForm";

/** The posts a person has, without those that are over. */
function postsOf(p: Person, today: string) {
  const posts = appointments(p.posts).filter((x) => !x.to || x.to >= today);
  return posts.length > 0 ? (
    posts.map((x) => `${x.unit_name} ${x.role_name}`).join("、")
  ) : (
    <span className="muted">暂无岗位</span>
  );
}

/** Lists the accounts with their posts. An account is edited in its drawer. */
export function UserSection() {
  const [search, set] = useFilters();
  const text = search.get("text") ?? "";
  const today = useToday();
  const [adding, setAdding] = useState(false);
  const [open, setOpen] = useState(search.get("user") ?? undefined);
  const query = useQuery({
    queryKey: [...keys.users(text), "all"],
    queryFn: () =>
      fetchAllPages(
        (page) => data(api.GET("/api/v1/users", { params: { query: { ...(text && { text }), ...page } } })),
        (p) => p.user,
      ),
    placeholderData: (old) => old,
  });
  const officers = useRead([...keys.users(""), "officers"], () => api.GET("/api/v1/officers"));
  const columns: TableColumnsType<Person> = [
    {
      title: "姓名",
      dataIndex: "name",
      width: 160,
      render: (name: string, p) => (
        <>
          <Button type="link" size="small" className="admin-name" onClick={() => setOpen(p.user)}>
            {name}
          </Button>
          <span className="only-narrow muted">
            <span className="num">{p.user}</span>
            <br />
            {postsOf(p, today)}
          </span>
        </>
      ),
    },
    { title: "账号", dataIndex: "user", width: 200, className: "num", responsive: ["md"] },
    { title: "岗位", key: "posts", responsive: ["md"], render: (_, p) => postsOf(p, today) },
    {
      title: "状态",
      key: "state",
      width: 100,
      render: (_, p) => (
        <span className={`tag ${p.disabled ? "tag-grey" : "tag-accent"}`}>{p.disabled ? "已停用" : "在用"}</span>
      ),
    },
  ];
  return (
    <>
      <div className="admin-bar">
        <TextFilter placeholder="姓名、账号或单位" label="查找账号" />
        <div className="row">
          <LinkButton to="/admin/staff">批量导入</LinkButton>
          <Button type="primary" onClick={() => setAdding(true)}>
            新建账号
          </Button>
        </div>
      </div>
      {officers.data?.notes.map((note) => (
        <Alert key={note} className="admin-alert" type="warning" showIcon title={note} />
      ))}
      <Loaded query={query} rows={8}>
        {(people) => (
          <Table<Person>
            rowKey="user"
            columns={columns}
            dataSource={people}
            pagination={{ pageSize: 50, hideOnSinglePage: true, showSizeChanger: false }}
            sticky={{ offsetHeader: 56 }}
            locale={{ emptyText: <EmptyState title="未找到账号" hint="请更换关键词，或新建账号。" /> }}
          />
        )}
      </Loaded>
      <UserForm
        open={adding}
        onClose={() => setAdding(false)}
        onCreated={(user) => {
          set({ text: undefined }); // the drawer shows an account of the list
          setOpen(user);
        }}
      />
      <UserDrawer person={query.data?.find((p) => p.user === open)} onClose={() => setOpen(undefined)} />
    </>
  );
}
