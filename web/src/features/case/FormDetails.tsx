import type { CaseDetail } from "../../api/types";
import { CorrectLink } from "../../components/CorrectLink";
import { CorrectedTag, Corrections, countChangedVersions } from "../../components/Corrections";
import { FieldValue } from "../../components/FieldValue";
import { Fold } from "../../components/Fold";
import { Retention } from "../../components/Retention";
import { useUnitName } from "../../components/useUnitName";
import type { Line } from "../../lib/form";
import { useCorrections } from "../correct/api";
import { arrangeForm, sumUpSection } from "./sections";

/** Beyond this many folded sections, the rest share one line. */
const mostFolds = 4;

function hasPrivateFields(ui: unknown): boolean {
  return typeof ui === "object" && ui !== null && "only" in ui && Object.keys(ui.only ?? {}).length > 0;
}

/** Shows the form of a case as a few key values and one collapsed line per section. `unfolded` shows the whole form. */
export function FormDetails({ detail, unfolded }: { detail: CaseDetail; unfolded: boolean }) {
  const { filing, case: c } = detail;
  const unitName = useUnitName(c.closed_at);
  const { shown, folded } = arrangeForm(detail, unitName, unfolded);
  const own = folded.length > mostFolds && !unfolded ? folded.slice(0, mostFolds - 1) : folded;
  const rest = folded.slice(own.length);
  const changed = countChangedVersions(filing);
  return (
    <>
      {shown.length + folded.length === 0 && <p className="case-part muted">除上方所列外，无其他填写内容。</p>}
      {shown.length > 0 && (
        <section className="case-part">
          <h2>主要内容</h2>
          <Values detail={detail} lines={shown} />
        </section>
      )}
      {own.map((s) => (
        <Fold key={s.title} title={s.title} summary={sumUpSection(s, filing, unitName)} open={unfolded}>
          <Values detail={detail} lines={s.lines} />
        </Fold>
      ))}
      {rest.length > 0 && (
        <Fold title="其他内容" summary={rest.map((s) => s.title).join("、")}>
          {rest.map((s) => (
            <section key={s.title} className="stack">
              <h3>{s.title}</h3>
              <Values detail={detail} lines={s.lines} />
            </section>
          ))}
        </Fold>
      )}
      {changed > 0 && (
        <Fold title="修改记录" summary={`已修改 ${changed} 次，原内容均已保留`} open={unfolded}>
          <Corrections filing={filing} closedAt={c.closed_at} />
        </Fold>
      )}
      {hasPrivateFields(filing.ui) && <Retention number={c.number} folded />}
    </>
  );
}

function Values({ detail, lines }: { detail: CaseDetail; lines: Line[] }) {
  const { filing, case: c } = detail;
  const unitName = useUnitName(c.closed_at);
  // Who may correct a value follows from the whole record. In a long case that is read only when 更正 is opened.
  const correctable = useCorrections(c.number, !detail.abridged).data?.fields.filter((f) => f.allowed || f.owner) ?? [];
  return (
    <dl className="form-lines">
      {lines.map((l) => (
        <div key={l.field} className="form-line">
          <dt>{l.title}</dt>
          <dd className="pre">
            <FieldValue filing={filing} line={l} unitName={unitName} />
            <CorrectedTag filing={filing} fields={[l.field]} />
            {correctable.some((f) => f.field === l.field) && (
              <CorrectLink number={c.number} field={l.field} title={l.title} />
            )}
            {filing.ui.computed?.[l.field] && <p className="muted">自动计算：{filing.ui.computed[l.field]}</p>}
          </dd>
        </div>
      ))}
    </dl>
  );
}
