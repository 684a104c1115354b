import type { CaseDetail } from "../../api/types";
import { CorrectLink } from "../../components/CorrectLink";
import { CorrectedTag, Corrections } from "../../components/Corrections";
import { FieldValue } from "../../components/FieldValue";
import { EmptyState } from "../../components/Loaded";
import { isInField, labelled } from "../../components/Papers";
import { Retention } from "../../components/Retention";
import { FileList } from "../../components/Uploads";
import { useUnitName } from "../../components/useUnitName";
import { linesOf, sectionsOf } from "../../lib/form";
import { useCorrections } from "../correct/api";

function hasPrivateFields(ui: unknown): boolean {
  return typeof ui === "object" && ui !== null && "only" in ui && Object.keys(ui.only ?? {}).length > 0;
}

/** What was filed, section by section, and the files. */
export function MaterialTab({ detail }: { detail: CaseDetail }) {
  const { filing } = detail;
  const unitName = useUnitName(detail.case.closed_at);
  const { number } = detail.case;
  const correctable = useCorrections(number).data?.fields.filter((f) => f.allowed || f.owner) ?? [];
  const others = filing.attachments.filter((f) => !isInField(filing, f));
  return (
    <div className="tab-pad stack">
      <Corrections filing={filing} closedAt={detail.case.closed_at} />
      {sectionsOf(filing.schema, filing.ui).map((s) => {
        const lines = linesOf(s.fields, filing.schema, filing.ui, filing.form, unitName).filter((l) => l.text);
        return lines.length > 0 ? (
          <section key={s.title} className="form-read">
            <h3>{s.title}</h3>
            <dl className="pairs">
              {lines.map((l) => (
                <div key={l.field} className="form-line">
                  <dt>{l.title}</dt>
                  <dd className="pre">
                    <FieldValue filing={filing} line={l} unitName={unitName} />
                    <CorrectedTag filing={filing} field={l.field} />
                    {correctable.some((f) => f.field === l.field) && (
                      <CorrectLink number={number} field={l.field} title={l.title} />
                    )}
                    {filing.ui.computed?.[l.field] && <p className="muted">自动算出：{filing.ui.computed[l.field]}</p>}
                  </dd>
                </div>
              ))}
            </dl>
          </section>
        ) : null;
      })}
      {hasPrivateFields(filing.ui) && <Retention number={number} />}
      <section className="form-read">
        <h3>附件</h3>
        {others.length > 0 ? (
          <FileList files={labelled(filing, others)} pictures />
        ) : (
          <EmptyState
            title={filing.attachments.length > 0 ? "没有其他附件" : "申请时没有上传附件"}
            hint="办理中上传的附件在「经过」和「意见」里。"
          />
        )}
      </section>
      {filing.form_hash && (
        <p className="muted">
          申请表摘要 <span className="num hash">{filing.form_hash}</span>
        </p>
      )}
    </div>
  );
}
