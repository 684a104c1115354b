import { Button } from "antd";
import { useState } from "react";
import { api, once } from "../../api/client";
import { keys } from "../../api/keys";
import { useProcedures } from "../../api/procedures";
import type { Delegation } from "../../api/types";
import { useButtonWrite } from "../../api/useWrite";
import { useToday } from "../../app/now";
import { ConfirmRemoval } from "../../components/ConfirmRemoval";
import { EmptyState, Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { useRead } from "../../components/useRead";
import { daySpan, moment } from "../../lib/dates";
import { DelegationForm } from "./DelegationForm";
import "./delegations.css";

/**
 * Lists the user's delegations. While one lasts, both people see the tasks, and the case log says «B 代 A» (B for A).
 */
export function Component() {
  const [adding, setAdding] = useState(false);
  const query = useRead(keys.delegations, () => api.GET("/api/v1/delegations"));
  return (
    <div className="page">
      <PageHead title="委托授权" help="外出期间请他人代办，责任不转移。">
        <Button type="primary" onClick={() => setAdding(true)}>
          新建委托
        </Button>
      </PageHead>
      <Loaded query={query}>
        {(d) => (
          <>
            <List title="我委托的" items={d.given} mine empty="您尚未委托他人代办。外出前可新建委托。" />
            <List title="委托给我的" items={d.received} empty="暂无他人委托您代办。" />
          </>
        )}
      </Loaded>
      <DelegationForm open={adding} onClose={() => setAdding(false)} />
    </div>
  );
}

function List({ title, items, mine, empty }: { title: string; items: Delegation[]; mine?: boolean; empty: string }) {
  return (
    <section className="panel" aria-label={title}>
      <h2>{title}</h2>
      {items.length === 0 ? (
        <EmptyState title={empty} />
      ) : (
        <ul className="delegations">
          {items.map((d) => (
            <Item key={d.id} of={d} mine={mine} />
          ))}
        </ul>
      )}
    </section>
  );
}

function Item({ of: d, mine }: { of: Delegation; mine?: boolean }) {
  const today = useToday();
  const procedures = useProcedures().data ?? [];
  const revoke = useButtonWrite(keys.delegations, () =>
    api.DELETE("/api/v1/delegations/{id}", { params: { header: once(), path: { id: d.id } } }),
  );
  const isInForce = !d.revoked && d.begin <= today && today <= d.end;
  const state = d.revoked ? "已收回" : d.end < today ? "已到期" : d.begin > today ? "未开始" : "生效中";
  const kinds = d.kinds.map((k) => procedures.find((p) => p.kind === k)?.name ?? k).join("、") || "全部事项";
  return (
    <li className="delegation">
      <div>
        <p>
          <strong>{mine ? (d.to_title ?? d.to_name) : (d.from_title ?? d.from_name)}</strong>{" "}
          <span className={`tag ${isInForce ? "tag-accent" : "tag-grey"}`}>{state}</span>
        </p>
        <p className="muted">
          {daySpan(d.begin, d.end)} · {kinds}
          {d.revoked ? ` · ${moment(d.revoked)} 收回` : ""}
        </p>
      </div>
      {mine && !d.revoked && d.end >= today && (
        <ConfirmRemoval
          title="收回委托"
          description="收回后对方不能再代您办理。"
          okText="收回"
          onConfirm={() => revoke.mutate()}
        >
          <Button danger loading={revoke.isPending}>
            收回
          </Button>
        </ConfirmRemoval>
      )}
    </li>
  );
}
