import { Button } from "antd";
import { useState } from "react";
import type { CaseDetail } from "../../api/types";
import { AnswerDots } from "../../components/AnswerDots";
import { DueTag, HolderTag } from "../../components/Tags";
import { answersByStage, counter, isMany, isOpen } from "../../lib/answers";
import { lastDay, moment, shortDay } from "../../lib/dates";
import { added, signs } from "../../lib/names";
import { roundNote } from "../../lib/stages";
import { waitTitle } from "./notes";

/** Of more tasks than this only the most pressing are listed at first. */
const listed = 7;

/** Everyone the case is waiting for, with what is left; the sentence above names only the nearest. */
export function Waiting({ detail }: { detail: CaseDetail }) {
  const [all, setAll] = useState(false);
  const open = detail.tasks
    .filter((t) => isOpen(t) && !t.optional)
    .sort((a, b) => Number(b.card === "red") - Number(a.card === "red") || Number(b.my) - Number(a.my));
  const many = open.length > listed;
  const waits = detail.waits.filter((w) => !w.closed);
  if (open.length + waits.length === 0) {
    return null;
  }
  return (
    <section className="panel" aria-labelledby="waiting-title">
      <h2 id="waiting-title">现在等谁</h2>
      {answersByStage(detail.tasks)
        .filter((h) => isMany(h) && h.tasks.some(isOpen))
        .map((h) => (
          <div key={h.stage} className="waiting-dots">
            <AnswerDots of={h} />
          </div>
        ))}
      <ul className="waiting">
        {(many && !all ? open.slice(0, 3) : open).map((t) => (
          <li key={t.id}>
            <div>
              <HolderTag holder={t.holder} mine={t.my} acting={t.for} />
              <p className="muted">
                {t.title}
                {roundNote(t)}
                {t.sign && signs[t.sign] ? ` · ${signs[t.sign]}` : ""}
                {t.added && added[t.added] ? ` · ${added[t.added]}` : ""}
                {t.owner ? ` · 受 ${t.owner.user_name || t.owner.unit_name} 委派` : ""}
                {t.state === "blocked" ? " · 等加签或受委派人先办" : ""}
              </p>
              {t.subject && <p>{t.subject}</p>}
            </div>
            <p className="muted">
              {t.unmanned ? <span className="tag tag-yellow">{t.all_recused ? "应当回避" : "无人可办"}</span> : null}{" "}
              {t.read_at ? `${t.read_by || "对方"} ${moment(t.read_at)} 已查看` : "尚未查看"}
              {t.urged ? `，催办 ${t.urged} 次` : ""}
              {t.escalated ? `，已上报 ${t.escalated}` : ""}
            </p>
            <DueTag {...t} left={detail.halted ? undefined : t.left} />
          </li>
        ))}
        {waits.map((w) => (
          <li key={w.wait}>
            <div>
              <span className="holder-name">{waitTitle(w)}</span>
              <p className="muted">{w.until ? "到时自动往下办" : "等到以后自动往下办"}</p>
            </div>
            <p className="muted">{w.basis.text}</p>
            {w.begins ? (
              <span className="due due-none">{shortDay(w.begins)}起</span>
            ) : (
              <DueTag day={w.until && lastDay(w.until)} left={w.left} />
            )}
          </li>
        ))}
      </ul>
      {many && (
        <Button type="link" aria-expanded={all} onClick={() => setAll(!all)}>
          {all ? "收起" : `列出全部 ${open.length} ${counter(open)}`}
        </Button>
      )}
    </section>
  );
}
