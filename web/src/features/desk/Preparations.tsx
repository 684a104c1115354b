import { Button, Popconfirm } from "antd";
import { useState } from "react";
import { Link, useNavigate } from "react-router";
import { api, once } from "../../api/client";
import { type Preparation, preparationsKey, usePreparations } from "../../api/preparations";
import { useButtonWrite } from "../../api/useWrite";
import { useMe } from "../../app/session";
import { Failure } from "../../components/Loaded";
import { moment, shortDay } from "../../lib/dates";
import { PreparationDrawer } from "../act/PreparationDrawer";
import "./preparations.css";

/** Lists the forms and answers that the user, as an assistant or a clerk, drafts for colleagues to submit (代拟). */
export function Preparations() {
  const assists = useMe().posts.some((p) => p.role === "assistant");
  const navigate = useNavigate();
  const query = usePreparations();
  const [opened, setOpened] = useState<string>();
  const { items = [], tasks = [] } = query.data ?? {};
  const open = (p: Preparation) => (p.task ? setOpened(p.task) : navigate(`/launch/${p.kind}?preparation=${p.id}`));
  const own = items.filter((p) => p.own);
  return (
    <>
      {assists && query.error && <Failure error={query.error} onRetry={() => query.refetch()} />}
      {tasks.length > 0 && (
        <details className="panel preparations">
          <summary>可代拟待办</summary>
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
                <Button onClick={() => setOpened(t.id)}>代拟意见</Button>
              </li>
            ))}
          </ul>
        </details>
      )}
      {own.length > 0 && (
        <section className="panel preparations" aria-label="我代拟的">
          <h2>
            我代拟的 <span className="count num">{own.length}</span>
          </h2>
          <ul>
            {own.map((p) => (
              <Item key={p.id} of={p} onOpen={() => open(p)} />
            ))}
          </ul>
        </section>
      )}
      <PreparationDrawer task={opened} onClose={() => setOpened(undefined)} />
    </>
  );
}

function stateOf(p: Preparation): string {
  if (p.state === "waiting") {
    return `待${p.role_name}签发`;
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
          <Button onClick={onOpen}>修改</Button>
          <Popconfirm
            title="撤回该代拟稿"
            description="填写的内容随之删除。"
            okText="撤回"
            cancelText="保留"
            onConfirm={() => withdraw.mutate()}
          >
            <Button loading={withdraw.isPending}>撤回</Button>
          </Popconfirm>
        </div>
      )}
    </li>
  );
}
