import { Link } from "react-router";
import type { CaseDetail } from "../../api/types";
import { FieldValue } from "../../components/FieldValue";
import { StateTag } from "../../components/Tags";
import { useUnitName } from "../../components/useUnitName";
import { changesOf, linesOf, sectionsOf } from "../../lib/form";
import { firstRecentVersion, isCorrected } from "../../lib/versions";

interface Props {
  detail: CaseDetail;
  /** The stage whose form stands below: the fields that it writes are left out. */
  editing?: string;
}

/**
 * The application and what the stages have entered, with the former value of each field that the recent versions changed. The server
 * has taken out what the user may not read.
 */
export function CaseFacts({ detail, editing }: Props) {
  const { filing, case: c } = detail;
  const { schema, ui, form } = filing;
  const unitName = useUnitName();
  const edited = detail.procedure.stages.find((s) => s.name === editing)?.writes ?? [];
  const previous = filing.versions?.[firstRecentVersion(filing) - 1]?.form ?? form;
  const before = new Map(
    changesOf(schema, ui, previous, form, unitName).map((change) => [change.field, change.before]),
  );
  const sections = sectionsOf(schema, ui)
    .map(({ title, fields }) => ({
      title,
      lines: linesOf(fields, schema, ui, form, unitName).filter(
        (l) => !edited.includes(l.field) && (l.text || (before.get(l.field) && fields.some((f) => f in form))),
      ),
    }))
    .filter((s) => s.lines.length > 0);
  if (sections.length === 0) {
    return null;
  }
  return (
    <section className="brief" aria-label="事项概要">
      <p>
        <strong>{c.title}</strong>
        <span className="muted"> {c.unit_name}</span>
      </p>
      {sections.map((s) => (
        <div key={s.title} className="brief-part">
          {s.title !== detail.procedure.name && <h3>{s.title}</h3>}
          <dl className="pairs">
            {s.lines.map((line) => (
              <div
                className={ui.widgets?.[line.field] === "table" ? "brief-line brief-table" : "brief-line"}
                key={line.field}
              >
                <dt>{line.title}</dt>
                <dd>
                  {line.text ? <FieldValue filing={filing} line={line} unitName={unitName} /> : "未填"}
                  {before.get(line.field) && (
                    <p className="muted">
                      <span className="tag tag-yellow">{isCorrected(filing, line.field) ? "已更正" : "已更改"}</span>{" "}
                      原：{before.get(line.field)}
                    </p>
                  )}
                </dd>
              </div>
            ))}
          </dl>
        </div>
      ))}
    </section>
  );
}

const listed = 6;

/** How the cases that this one has opened, such as votes, have ended. The latest come first. */
export function ChildResults({ detail }: { detail: CaseDetail }) {
  const ended = (detail.family?.children ?? [])
    .filter((c) => c.closed_at)
    .sort((a, b) => Date.parse(b.closed_at ?? "") - Date.parse(a.closed_at ?? ""));
  if (ended.length === 0) {
    return null;
  }
  const item = (c: (typeof ended)[number]) => (
    <li key={c.number}>
      <Link to={`/cases/${encodeURIComponent(c.number)}`} target="_blank">
        {c.title}
      </Link>{" "}
      <StateTag state={c.state} name={c.state_name} />
      <p className="muted">{[c.number, c.result, c.result_note].filter(Boolean).join(" · ")}</p>
    </li>
  );
  return (
    <section className="said" aria-label="子办件的结果">
      <h3>子办件的结果</h3>
      <ul className="said">{ended.slice(0, listed).map(item)}</ul>
      {ended.length > listed && (
        <details>
          <summary>还有 {ended.length - listed} 件</summary>
          <ul className="said">{ended.slice(listed).map(item)}</ul>
        </details>
      )}
    </section>
  );
}
