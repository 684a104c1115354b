import type { CaseDetail } from "../../api/types";

/** The condition on which the joint meeting has admitted a matter. It binds every later task. */
export function AdmissionCondition({ detail }: { detail: CaseDetail }) {
  const decision = detail.tasks.filter((t) => t.stage === "decision" && !t.added).at(-1);
  if (detail.case.kind !== "admission" || decision?.answer !== "agree_if" || !decision.opinion) {
    return null;
  }
  return (
    <section className="asked" aria-label="准入条件">
      <p className="muted">联席会议定的准入条件</p>
      <p className="asked-text pre">{decision.opinion}</p>
    </section>
  );
}
