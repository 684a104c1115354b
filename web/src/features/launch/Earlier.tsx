import { useQuery } from "@tanstack/react-query";
import { Button } from "antd";
import { Link } from "react-router";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { FormData, Procedure } from "../../api/types";
import { useCase } from "../../components/useCase";
import { useUnitName } from "../../components/useUnitName";
import { dayOf, shortDay } from "../../lib/dates";
import { copyForm, isAsked, isEmpty, linesOf, paperFields, subjectOf } from "../../lib/form";
import { useDebounced } from "../../lib/useDebounced";

interface Props {
  procedure: Procedure;
  form: FormData;
  onTake: (fields: FormData) => void;
}

/** Offers to fill the empty fields of a form from the latest case on the same subject. Nothing is filled in unasked. */
export function Earlier(props: Props) {
  const text = useDebounced(subjectOf(props.form), 600);
  const query = { kind: props.procedure.kind, text, sort: "started", limit: 1 } as const;
  const found = useQuery({
    queryKey: keys.cases(query),
    enabled: text !== "",
    queryFn: () => data(api.GET("/api/v1/cases", { params: { query } })),
  }).data?.items[0];
  return found ? <Offer {...props} number={found.number} /> : null;
}

function Offer({ procedure: { schema, ui, fixed }, form, onTake, number }: Props & { number: string }) {
  const earlier = useCase(number).data;
  const unitName = useUnitName();
  const given = copyForm(schema, earlier?.filing.form ?? {}, [...(fixed ?? []), ...paperFields(ui)]);
  const fields = Object.keys(schema.properties ?? {}).filter(
    (f) => given[f] && isEmpty(form[f]) && isAsked(f, form, ui),
  );
  if (!earlier || fields.length === 0) {
    return null;
  }
  const take = (some: string[]) => onTake(Object.fromEntries(some.map((f) => [f, given[f]])));
  return (
    <section className="panel panel-pad stack earlier" aria-label="历史填写内容">
      <h2>可沿用此前填写的内容</h2>
      <p className="muted">
        出自{earlier.case.unit_name} {shortDay(dayOf(earlier.case.started_at))}的
        <Link to={`/cases/${encodeURIComponent(number)}?tab=materials`} target="_blank">
          {earlier.case.title}（{number}）
        </Link>
      </p>
      <Button onClick={() => take(fields)}>填入 {fields.length} 个空白项</Button>
      <details>
        <summary>逐项选择</summary>
        <ul className="stack">
          {linesOf(fields, schema, ui, given, unitName).map((l) => (
            <li key={l.field}>
              <button type="button" className="link-button" onClick={() => take([l.field])}>
                填入{l.title}
              </button>
              <p>{l.text}</p>
            </li>
          ))}
        </ul>
      </details>
    </section>
  );
}
