import { Alert } from "antd";
import type { CaseDetail } from "../../api/types";
import { ContinueAs } from "../../app/demo/ContinueAs";
import { Abridged } from "../../components/Abridged";
import { CorrectedTag } from "../../components/Corrections";
import { Sentence } from "../../components/Sentence";
import { Awaiting } from "./Awaiting";
import { Duties } from "./Duties";
import { Settlement } from "./Settlement";
import { StageBar } from "./StageBar";

/**
 * The top of a case's page. It shows the subject, the progress, and who has to act by when or how the case has ended.
 */
export function Summary({ detail }: { detail: CaseDetail }) {
  const { matter, filing } = detail;
  const facts = matter.facts.filter((fact) => fact.text !== detail.case.title);
  return (
    <section className="panel case-summary" aria-label="概要">
      <div className="matter">
        {matter.line && (
          <p className="matter-line">
            {matter.line}
            {matter.line_field && <CorrectedTag filing={filing} fields={[matter.line_field]} />}
          </p>
        )}
        <dl className="matter-facts">
          {facts.map((fact) => (
            <div key={fact.title}>
              <dt>
                {fact.title}
                <CorrectedTag filing={filing} fields={fact.fields ?? []} />
              </dt>
              <dd>{fact.text}</dd>
            </div>
          ))}
        </dl>
      </div>
      <div className="case-standing">
        {detail.unrecorded && <Alert type="warning" showIcon title={detail.unrecorded} />}
        {!detail.awaiting.whole && <Sentence of={detail.sentence} large />}
        <Awaiting detail={detail} />
        <Duties duties={detail.duties} />
        <Settlement
          number={detail.case.number}
          duties={detail.duties}
          settlement={detail.settlement}
          mayDispute={detail.may_dispute}
        />
        {detail.abridged ? <Abridged detail={detail} /> : <StageBar detail={detail} />}
      </div>
      <ContinueAs number={detail.case.number} hasEnded={Boolean(detail.case.closed_at)} />
    </section>
  );
}
