import { CheckCircleOutlined, ClockCircleOutlined, WarningOutlined } from "@ant-design/icons";
import { useState } from "react";
import { Link } from "react-router";
import type { IncidentDetail, RemedyResult } from "../../api/types";
import { ConfirmAs } from "../../app/demo/ContinueAs";
import { ActionButton } from "../../components/ActionButton";
import { useOperates, useProposals } from "./api";
import { RemedyForm } from "./RemedyForm";
import { outcomeTone, settled, whyNot, withoutProposed } from "./remedies";

/**
 * Offers the actions (remedies) with which an operator can unblock an incident's cases. The last result stays on
 * screen.
 */
export function Remedies({ detail }: { detail: IncidentDetail }) {
  const { incident } = detail;
  const offered = useOperates() ? detail.remedies : [];
  const remedies = withoutProposed(offered, incident.id, useProposals().data ?? []);
  const [open, setOpen] = useState<string>();
  const [result, setResult] = useState<RemedyResult>();
  const chosen = remedies.find((r) => r.remedy === open && !whyNot(r));
  const first = remedies.find((r) => r.allowed);
  const error = incident.facts?.error;
  if (remedies.length === 0 && !result && !error) {
    return null;
  }
  return (
    <section className="stack" aria-labelledby="incident-remedies">
      <h2 id="incident-remedies">处置</h2>
      {result && <Outcome of={settled(result, incident)} />}
      {result?.pending && <ConfirmAs to="/ops" />}
      {error && <p className="ops-error">错误信息：{error}</p>}
      <div className="row">
        {remedies.map((r) => (
          <ActionButton
            key={r.remedy}
            offer={{ ...r, danger: r.second, why_not: whyNot(r) }}
            type={r === first && !r.second ? "primary" : "default"}
            aria-expanded={r.allowed ? chosen === r : undefined}
            onClick={() => setOpen(open === r.remedy ? undefined : r.remedy)}
          />
        ))}
      </div>
      {chosen && (
        <RemedyForm
          key={chosen.remedy}
          remedy={chosen}
          incident={incident}
          cases={detail.cases.items}
          onCancel={() => setOpen(undefined)}
          onDone={(r) => {
            setResult(r);
            setOpen(undefined);
          }}
        />
      )}
    </section>
  );
}

const outcomeIcons = {
  good: <CheckCircleOutlined aria-hidden />,
  waiting: <ClockCircleOutlined aria-hidden />,
  left: <WarningOutlined aria-hidden />,
};

/** Shows the result of a remedy: whether the incident is resolved, and what happened to each case. */
export function Outcome({ of }: { of: RemedyResult }) {
  const tone = outcomeTone(of);
  return (
    <div className={`ops-outcome ops-outcome-${tone}`} role="status">
      <p className="ops-outcome-head">
        {outcomeIcons[tone]} {of.text}
      </p>
      {of.results.length > 0 && (
        <ul>
          {of.results.map((r) => (
            <li key={r.case}>
              <span className={`tag ${r.done ? "tag-accent" : "tag-yellow"}`}>{r.done ? "已执行" : "未执行"}</span>{" "}
              <Link to={`/cases/${encodeURIComponent(r.case)}`} className="num">
                {r.case}
              </Link>{" "}
              {r.text}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
