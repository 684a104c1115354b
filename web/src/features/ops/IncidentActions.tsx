import { App, Button } from "antd";
import { useState } from "react";
import type { Incident } from "../../api/types";
import { ReasonForm } from "../../components/ReasonForm";
import { UserSelect } from "../../components/UserSelect";
import { type IncidentAction, useIncidentAction } from "./api";

type What = IncidentAction["what"];

const words: Record<What, { label: string; field: string; done: string }> = {
  acknowledge: { label: "知悉", field: "说明", done: "已登记知悉" },
  assign: { label: "指定跟进人", field: "说明", done: "已指定跟进人" },
  comment: { label: "备注", field: "备注", done: "备注已保存" },
  resolve: { label: "人工关闭", field: "关闭理由", done: "已关闭" },
};

/** The actions on an incident itself, such as assigning it or noting what was found. They do not change its cases. */
export function IncidentActions({ incident }: { incident: Incident }) {
  const [open, setOpen] = useState<What>();
  const { may } = incident;
  const offers: [What, boolean][] = [
    ["acknowledge", may.acknowledge],
    ["assign", may.assign],
    ["comment", may.comment],
    ["resolve", may.resolve],
  ];
  const allowed = offers.filter(([, yes]) => yes).map(([what]) => what);
  if (allowed.length === 0) {
    return null;
  }
  return (
    <section className="stack" aria-labelledby="incident-actions">
      <h2 id="incident-actions">跟进登记</h2>
      <div className="row">
        {allowed.map((what) => (
          <Button
            key={what}
            danger={what === "resolve"}
            aria-expanded={open === what}
            onClick={() => setOpen(open === what ? undefined : what)}
          >
            {words[what].label}
          </Button>
        ))}
      </div>
      {open && allowed.includes(open) && (
        <IncidentActionForm key={open} what={open} incident={incident} onDone={() => setOpen(undefined)} />
      )}
    </section>
  );
}

function IncidentActionForm({ what, incident, onDone }: { what: What; incident: Incident; onDone: () => void }) {
  const action = useIncidentAction(incident);
  const { message } = App.useApp();
  const [text, setText] = useState("");
  const [user, setUser] = useState<string>();
  const must = what === "comment" || what === "resolve";
  const missing = [
    ...(what === "assign" && !user ? ["请选择跟进人"] : []),
    ...(must && !text.trim() ? [`请填写${words[what].field}`] : []),
  ];
  const send = async () => {
    await action.mutateAsync(
      what === "assign" ? { what, user: user ?? "", text: text.trim() } : { what, text: text.trim() },
    );
    message.success(words[what].done);
    onDone();
  };
  return (
    <ReasonForm
      id="incident-action-text"
      label={words[what].field}
      optional={!must}
      value={text}
      onChange={setText}
      missing={missing}
      mutation={action}
      submit={words[what].label}
      danger={what === "resolve"}
      onSend={send}
      onCancel={onDone}
    >
      {what === "assign" && (
        <div className="field">
          <label className="field-label" htmlFor="incident-action-user">
            跟进人 <span className="must">必须选择</span>
          </label>
          <UserSelect id="incident-action-user" value={user} onChange={setUser} />
        </div>
      )}
      {what === "resolve" && (
        <p className="muted">关闭后，即使原因未消除也不再提醒。该卡点影响更多办件或消除后再次出现时，将恢复提醒。</p>
      )}
    </ReasonForm>
  );
}
