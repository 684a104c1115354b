import type { CaseDetail } from "../../api/types";
import { PaperFiles } from "../../components/Papers";
import { useUnitName } from "../../components/useUnitName";
import { linesOf } from "../../lib/form";

/** What earlier stages have entered for the unit or period of a task. */
export function SetValues({ detail, task }: { detail: CaseDetail; task: CaseDetail["tasks"][number] }) {
  const unitName = useUnitName();
  const filing = { ...detail.filing, form: task.values ?? {} };
  const own = detail.procedure.stages.find((s) => s.name === task.stage)?.asks ?? [];
  const fields = Object.keys(filing.schema.properties ?? {}).filter((field) => !own.includes(field));
  const lines = linesOf(fields, filing.schema, filing.ui, filing.form, unitName).filter((line) => line.text);
  if (lines.length === 0) {
    return null;
  }
  const title = `${task.set?.unit ? unitName(task.set.unit) : ""}${task.set?.period ? `第 ${task.set.period} 期` : ""}已填写的内容`;
  return (
    <section className="brief" aria-label={title}>
      <p>
        <strong>{title}</strong>
      </p>
      <dl className="pairs">
        {lines.map((line) => (
          <div className="brief-line" key={line.field}>
            <dt>{line.title}</dt>
            <dd className="pre">
              {filing.ui.widgets?.[line.field] === "file" ? (
                <PaperFiles filing={filing} field={line.field} />
              ) : (
                line.text
              )}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
