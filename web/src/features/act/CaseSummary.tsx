import { useMemo } from "react";
import type { CaseDetail } from "../../api/types";
import { CorrectedTag } from "../../components/Corrections";
import { useUnitName } from "../../components/useUnitName";
import { useUnits } from "../../components/useUnits";
import { byStreet } from "../../lib/communities";
import { briefFields, type FieldSchema, linesOf } from "../../lib/form";

/** Names the boxes of a group of checkboxes that are ticked; undefined for any other field. */
function ticked(field: FieldSchema | undefined, value: unknown): string | undefined {
  const boxes = Object.entries(field?.properties ?? {});
  if (boxes.length === 0 || boxes.some(([, box]) => box.type !== "boolean")) {
    return undefined;
  }
  const values = (value ?? {}) as Record<string, unknown>;
  return boxes.flatMap(([name, box]) => (values[name] ? (box.title ?? name) : [])).join("、");
}

/** The matter in a few lines. */
export function CaseSummary({ detail }: { detail: CaseDetail }) {
  const { filing, case: c } = detail;
  const unitName = useUnitName(c.closed_at);
  const units = useUnits().data;
  const lines = useMemo(() => {
    const schema = filing.schema as FieldSchema;
    const fields = briefFields(schema, filing.ui);
    const counted = (field: string) =>
      filing.ui.widgets?.[field] === "units:community"
        ? byStreet(filing.form[field], units ?? [], unitName)
        : undefined;
    const read = (names: string[]) =>
      linesOf(names, schema, filing.ui, filing.form, unitName).map((line) => ({
        ...line,
        text:
          counted(line.field)?.replaceAll("\n", "；") ??
          ticked(schema.properties?.[line.field], filing.form[line.field]) ??
          line.text,
      }));
    const computed = Object.keys(filing.ui.computed ?? {}).filter((field) => !fields.includes(field));
    const stressed = read([...computed, ...(filing.ui.stressed ?? [])]).filter((line) => line.text);
    return [...read(fields), ...stressed.map((line) => ({ ...line, long: false }))];
  }, [filing, units, unitName]);
  return (
    <section className="brief" aria-label="事项概要">
      <p>
        <strong>{c.title}</strong>
        <span className="muted"> {c.unit_name}</span>
      </p>
      <dl className="pairs">
        {lines.map((line) => (
          <div className="brief-line" key={line.field}>
            <dt>{line.title}</dt>
            <dd className={line.long ? "clamp" : undefined}>
              {line.text || "未填"}
              <CorrectedTag filing={filing} fields={[line.field]} />
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
