import { Alert, Button, Popconfirm, Select } from "antd";
import { useId } from "react";
import type { Schemas } from "../../api/types";
import { Failure } from "../Loaded";
import { clerkRights, communityClerkRights, organiserDecides } from "../../lib/clerks";
import { moment } from "../../lib/dates";
import { actorTitle, withRemark } from "../../lib/names";
import { useClerks, useDrafter, useNameClerks } from "./api";

type Clerk = Schemas["Clerk"];

/** Shows who does the clerical work of a case (经办人), and lets the post that filed it name or end them. */
export default function Clerks({ number }: { number: string }) {
  const title = useId();
  const query = useClerks(number);
  const view = query.data;
  const name = useNameClerks(number, view?.revision);
  if (!view) {
    return query.error ? <Failure error={query.error} onRetry={() => query.refetch()} /> : null;
  }
  if (!view.may_name && view.clerks.length === 0) {
    return null;
  }

  const active = view.clerks.filter((c) => c.active);
  const former = view.clerks.filter((c) => !c.active);
  const named = active.map((c) => c.user);
  const candidates = (view.candidates ?? []).filter((c) => !named.includes(c.user));
  const another = view.community ? "指定其他人员" : "指定其他同事";
  const rights = view.community ? communityClerkRights : clerkRights + organiserDecides;
  return (
    <section className="panel panel-pad stack" aria-labelledby={title}>
      <h2 id={title}>经办人</h2>
      {view.limit && <Alert type="info" showIcon title={view.limit} />}
      {view.may_name && !view.limit && <p className="muted">{rights}</p>}
      {active.map((c) => (
        <div key={c.user} className="row">
          <strong>{withRemark(c.name, c.post)}</strong>
          <span className="muted">{describeNaming(c)}</span>
          {view.may_name && (
            <Popconfirm
              title={`${c.name}不再担任经办人？`}
              description="其经办权限随即终止，办理记录保留。"
              okText="确定"
              cancelText="取消"
              onConfirm={() => name.mutate(named.filter((user) => user !== c.user))}
            >
              <Button size="small" disabled={name.isPending} aria-label={`${c.name}不再担任经办人`}>
                不再担任
              </Button>
            </Popconfirm>
          )}
        </div>
      ))}
      {view.may_name && candidates.length > 0 && (
        <div className="row">
          <Select<string | null>
            aria-label="指定经办人"
            placeholder={active.length > 0 ? another : "指定经办人"}
            value={null}
            disabled={name.isPending}
            virtual={false}
            showSearch={{ optionFilterProp: "label" }}
            options={candidates.map((c) => ({ value: c.user, label: withRemark(c.name, c.post) }))}
            onChange={(user) => user && name.mutate([...named, user])}
            style={{ width: 260, maxWidth: "100%" }}
          />
        </div>
      )}
      {view.may_name && candidates.length === 0 && active.length === 0 && (
        <p className="muted">
          {view.community ? "该社区暂无可指定的人员。" : "本单位暂无可指定的同事，请联系管理员开通账号。"}
        </p>
      )}
      {former.length > 0 && (
        <details>
          <summary>曾任经办人</summary>
          {former.map((c) => (
            <p key={c.user + c.named_at}>
              {withRemark(c.name, c.post)} <span className="muted">{describeNaming(c)}</span>
            </p>
          ))}
        </details>
      )}
    </section>
  );
}

/** Asks whoever has signed a colleague's draft (代拟) to name her as the clerk, as long as the case has had none. */
export function DrafterOffer({ number }: { number: string }) {
  const view = useClerks(number).data;
  const name = useNameClerks(number, view?.revision);
  const isOpen = Boolean(view?.may_name && view.clerks.length === 0 && !view.limit && !view.community);
  const login = useDrafter(number, isOpen);
  const drafter = view?.candidates?.find((c) => c.user === login);
  if (!isOpen || !drafter) {
    return null;
  }

  const offer = (
    <div className="stack">
      <p>{clerkRights + organiserDecides}</p>
      <div>
        <Button type="primary" loading={name.isPending} onClick={() => name.mutate([drafter.user])}>
          指定{drafter.name}为经办人
        </Button>
      </div>
    </div>
  );
  return <Alert type="warning" showIcon title={`本件由${drafter.name}代拟，尚未指定经办人`} description={offer} />;
}

/** Says who named a clerk and when, and who ended it. */
function describeNaming(c: Clerk): string {
  const naming = `${actorTitle(c.named_by)} ${moment(c.named_at)} 指定`;
  return c.ended_by && c.ended_at ? `${naming}，${actorTitle(c.ended_by)} ${moment(c.ended_at)} 终止` : naming;
}
