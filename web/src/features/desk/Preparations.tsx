import { useQuery } from "@tanstack/react-query";
import { Button, Drawer, Popconfirm } from "antd";
import { useState } from "react";
import { Link, useNavigate } from "react-router";
import { api, dataAs, once } from "../../api/client";
import { type Preparation, preparationsKey, usePreparations } from "../../api/preparations";
import type { CaseDetail } from "../../api/types";
import { useButtonWrite } from "../../api/useWrite";
import { useMe } from "../../app/session";
import { Failure, Loaded } from "../../components/Loaded";
import { moment, shortDay } from "../../lib/dates";
import { useDrawerSize } from "../act/ActDrawer";
import { ActForm } from "../act/ActForm";
import "./preparations.css";

interface Opened {
  case: string;
  task: string;
  /** The user is the assistant; otherwise the signer. */
  preparing: boolean;
}

/** What assistants have handed to the user, and what the user prepares for others (代拟). */
export function Preparations() {
  const assists = useMe().posts.some((p) => p.role === "assistant");
  const navigate = useNavigate();
  const query = usePreparations();
  const [opened, setOpened] = useState<Opened>();
  const { items = [], tasks = [] } = query.data ?? {};
  const open = (p: Preparation) =>
    p.task
      ? setOpened({ case: p.case ?? "", task: p.task, preparing: p.own })
      : navigate(`/launch/${p.kind}?preparation=${p.id}`);
  const sections = [
    { title: "等您签发", list: items.filter((p) => !p.own) },
    { title: "我代拟的", list: items.filter((p) => p.own) },
  ];
  return (
    <>
      {assists && query.error && <Failure error={query.error} onRetry={() => query.refetch()} />}
      {assists && query.data && (
        <section className="panel preparations" aria-label="可以代拟的待办">
          <h2>可以代拟的待办</h2>
          {tasks.length === 0 && <p className="muted">现在没有。要替负责人填一份申请，点「发起事项」。</p>}
          <ul>
            {tasks.map((t) => (
              <li key={t.id}>
                <div>
                  <strong>
                    {t.case_title}：{t.title}
                  </strong>
                  <p className="muted">
                    {t.case} · 由{t.holder.role_name}签发{t.day && ` · ${shortDay(t.day)}前`}
                  </p>
                </div>
                <Button onClick={() => setOpened({ case: t.case, task: t.id, preparing: true })}>代拟意见</Button>
              </li>
            ))}
          </ul>
        </section>
      )}
      {sections.map(
        ({ title, list }) =>
          list.length > 0 && (
            <section key={title} className="panel preparations" aria-label={title}>
              <h2>
                {title} <span className="count num">{list.length}</span>
              </h2>
              <ul>
                {list.map((p) => (
                  <Item key={p.id} of={p} onOpen={() => open(p)} />
                ))}
              </ul>
            </section>
          ),
      )}
      <AnswerDrawer opened={opened} onClose={() => setOpened(undefined)} />
    </>
  );
}

function stateOf(p: Preparation): string {
  if (p.state === "waiting") {
    return p.own ? `等${p.role_name}签发` : `${p.by_name}代拟`;
  }
  return p.state === "returned" ? `${p.signer}退回：${p.reason}` : `${p.signer}已签发`;
}

function Item({ of: p, onOpen }: { of: Preparation; onOpen: () => void }) {
  const withdraw = useButtonWrite(preparationsKey, () =>
    api.DELETE("/api/v1/preparations/{id}", { params: { header: once(), path: { id: p.id } } }),
  );
  return (
    <li>
      <div>
        <strong>{p.title}</strong> {p.state === "returned" && <span className="tag tag-yellow">已退回</span>}
        <p className="muted">
          {p.kind_name} · {stateOf(p)} · {moment(p.at)}
        </p>
      </div>
      {p.state === "submitted" ? (
        <Link to={`/cases/${encodeURIComponent(p.case ?? "")}`}>{p.case}</Link>
      ) : (
        <div className="row">
          <Button type={p.own ? "default" : "primary"} onClick={onOpen}>
            {p.own ? "修改" : "审阅签发"}
          </Button>
          {p.own && (
            <Popconfirm
              title="撤回这份代拟稿"
              description="填写的内容随之删除。"
              okText="撤回"
              cancelText="保留"
              onConfirm={() => withdraw.mutate()}
            >
              <Button loading={withdraw.isPending}>撤回</Button>
            </Popconfirm>
          )}
        </div>
      )}
    </li>
  );
}

function AnswerDrawer({ opened, onClose }: { opened?: Opened; onClose: () => void }) {
  const size = useDrawerSize(true);
  return (
    <Drawer
      open={Boolean(opened)}
      onClose={onClose}
      size={size}
      className="act-drawer"
      title={opened?.preparing ? "代拟意见" : "审阅签发"}
      destroyOnHidden
      mask={{ closable: false }}
    >
      {opened && <Answer key={opened.task} opened={opened} onClose={onClose} />}
    </Drawer>
  );
}

function Answer({ opened, onClose }: { opened: Opened; onClose: () => void }) {
  const query = useQuery({
    queryKey: ["preparation", opened],
    gcTime: 0,
    queryFn: () =>
      opened.preparing
        ? dataAs<CaseDetail>(api.GET("/api/v1/tasks/{id}/preparation", { params: { path: { id: opened.task } } }))
        : dataAs<CaseDetail>(api.GET("/api/v1/cases/{number}", { params: { path: { number: opened.case } } })),
  });
  return (
    <Loaded query={query} rows={8}>
      {(detail) => {
        const offers = detail.actions.filter((a) => a.task === opened.task && a.action === "answer");
        return offers.length > 0 ? (
          <ActForm detail={detail} offers={offers} preparing={opened.preparing} onDone={onClose} onClose={onClose} />
        ) : (
          <p>这件待办已经办完。</p>
        );
      }}
    </Loaded>
  );
}
