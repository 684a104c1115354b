import type { CaseProps } from "../../app/feature";
import { useCaseGraph, useDays } from "../flow/api";
import { nextSteps } from "./progress";

/** The next few steps of an open case, with their days where its procedure plans them. */
export function NextSteps({ detail }: CaseProps) {
  const { procedure, case: c } = detail;
  const graph = useCaseGraph(c.number, !detail.abridged).data;
  const days = useDays(c.number, !c.closed_at && (procedure.planned || procedure.board === "elections")).data;
  const steps = graph && !c.closed_at ? nextSteps(graph, days?.line ?? []) : [];
  if (steps.length === 0) {
    return null;
  }
  return (
    <section className="case-part" aria-labelledby="next-title">
      <h2 id="next-title">后续事项</h2>
      <ol className="next-steps">
        {steps.map(({ id, title, note }) => (
          <li key={id}>
            {title}
            <p>{note}</p>
          </li>
        ))}
      </ol>
    </section>
  );
}
