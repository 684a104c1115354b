import { Alert, Button } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { errorMessage } from "../../api/errors";
import type { Proposal, RemedyResult } from "../../api/types";
import { ConfirmAs } from "../../app/demo/ContinueAs";
import { ReasonForm } from "../../components/ReasonForm";
import { moment } from "../../lib/dates";
import { useDecide, useProposals } from "./api";
import { Outcome } from "./Remedies";

/** Lists the irreversible operator actions that await a second person's approval. */
export function Proposals() {
  const query = useProposals();
  const [result, setResult] = useState<RemedyResult>();
  const list = query.data ?? [];
  if (query.error) {
    return <Alert type="warning" showIcon title={`待复核的事项加载失败：${errorMessage(query.error)}`} />;
  }
  if (list.length === 0 && !result) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="ops-proposals">
      <h2 id="ops-proposals">待复核的事项 {list.length > 0 && <span className="count">{list.length} 件</span>}</h2>
      {result && <Outcome of={result} />}
      <ul className="ops-proposals">
        {list.map((p) => (
          <ProposalLine key={p.id} of={p} onDone={setResult} />
        ))}
      </ul>
    </section>
  );
}

function ProposalLine({ of, onDone }: { of: Proposal; onDone: (result: RemedyResult | undefined) => void }) {
  const [answer, setAnswer] = useState<boolean>();
  return (
    <li className="stack">
      <p>
        <strong>{of.label}</strong>
        {of.incident && of.details && `（${of.details}）`}：{of.sentence}
      </p>
      {!of.incident && of.details && <p>{of.details}</p>}
      <p className="task-meta">
        <span>
          {of.by_name} 于 {moment(of.at)} 提出
        </span>
        {of.reason && <span>理由：{of.reason}</span>}
        {of.incident && <Link to={`/ops/${encodeURIComponent(of.incident)}`}>查看原因和处置记录</Link>}
        <span hidden={of.cases.length === 0}>
          办件：
          {of.cases.map((c, i) => (
            <span key={`${c.number}/${c.task ?? ""}`}>
              {i > 0 && "、"}
              <Link to={`/cases/${encodeURIComponent(c.number)}`} className="num nowrap">
                {c.number}
              </Link>
            </span>
          ))}
        </span>
      </p>
      {of.why_not && <p className="muted">{of.why_not}</p>}
      {!of.may_decide && (of.incident || of.remedy) && <ConfirmAs to="/ops" />}
      {of.may_decide && answer === undefined && (
        <div className="row">
          <Button danger onClick={() => setAnswer(true)}>
            同意
          </Button>
          <Button onClick={() => setAnswer(false)}>不同意</Button>
        </div>
      )}
      {answer !== undefined && (
        <DecideForm id={of.id} yes={answer} onCancel={() => setAnswer(undefined)} onDone={onDone} />
      )}
    </li>
  );
}

interface FormProps {
  id: string;
  yes: boolean;
  onCancel: () => void;
  onDone: (result: RemedyResult | undefined) => void;
}

function DecideForm({ id, yes, onCancel, onDone }: FormProps) {
  const decide = useDecide(id);
  const [reason, setReason] = useState("");
  return (
    <ReasonForm
      id={`decide-${id}`}
      value={reason}
      onChange={setReason}
      missing={reason.trim() ? [] : ["请填写理由"]}
      mutation={decide}
      submit={yes ? "同意并执行" : "不同意，不执行"}
      danger={yes}
      onSend={async () => onDone(await decide.mutateAsync({ yes, reason: reason.trim() }))}
      onCancel={onCancel}
    />
  );
}
