import type { CaseDetail, Task } from "../../api/types";
import type { CaseProps } from "../../app/feature";
import { AnswerDots } from "../../components/AnswerDots";
import { Fold } from "../../components/Fold";
import { DueTag, HolderTag } from "../../components/Tags";
import { answersByStage, counter, isCounted, isMany, isOpen, isOpposed, markLabel, tally } from "../../lib/answers";
import { moment } from "../../lib/dates";
import { added, signs } from "../../lib/names";
import { roundNote } from "../../lib/stages";
import { isReport } from "./Reports";

/** Up to this many answers of a running stage are shown at once. */
const unfolded = 12;

/**
 * Counts the answers in stages that ask many units, and in consultations where somebody has objected. The first stage
 * that is still running is expanded, unless it has too many tasks.
 */
export function Answers({ detail }: CaseProps) {
  const stages = answersByStage(detail.tasks.filter((t) => !isReport(detail, t))).filter(
    (h) => isMany(h) || (isCounted(h) && isOpposed(h)),
  );
  const running = stages.find((h) => h.tasks.some(isOpen) && h.tasks.length <= unfolded);
  return stages.map((h) => {
    const counts = tally(h.tasks).map(([mark, n]) => `${markLabel(mark, h.tasks)} ${n} ${counter(h.tasks)}`);
    return (
      <Fold key={h.stage} title={h.title} summary={counts.join("，")} open={h === running}>
        <AnswerDots of={h} />
      </Fold>
    );
  });
}

/** Shows whether the people with open tasks have seen them, and how often they were reminded. */
export function Waiting({ detail }: CaseProps) {
  const open = detail.tasks
    .filter((t) => isOpen(t) && !t.optional)
    .sort((a, b) => Number(b.card === "red") - Number(a.card === "red") || Number(b.my) - Number(a.my));
  if (open.length === 0 || (open.length === 1 && open[0]?.my)) {
    return null;
  }
  return (
    <Fold title="查看和催办" summary={sumUp(open)}>
      <ul className="waiting">
        {open.map((t) => (
          <Holder key={t.id} task={t} detail={detail} />
        ))}
      </ul>
    </Fold>
  );
}

function sumUp(open: Task[]): string {
  const [only] = open;
  if (only && open.length === 1) {
    return describeAttention(only);
  }
  const read = open.filter((t) => t.read_at).length;
  const urged = open.filter((t) => t.urged).length;
  return `${open.length} 项待办，${read} 项已查看${urged > 0 ? `，${urged} 项已催办` : ""}`;
}

function describeAttention(t: Task): string {
  const read = t.read_at ? `${t.read_by || "对方"} ${moment(t.read_at)} 已查看` : "尚未查看";
  return [read, t.urged && `催办 ${t.urged} 次`, t.escalated && `已上报 ${t.escalated}`].filter(Boolean).join("，");
}

function Holder({ task: t, detail }: { task: Task; detail: CaseDetail }) {
  return (
    <li>
      <div>
        <HolderTag holder={t.holder} mine={t.my} acting={t.for} />
        <p className="muted">
          {t.title}
          {roundNote(t)}
          {t.sign && signs[t.sign] ? ` · ${signs[t.sign]}` : ""}
          {t.added && added[t.added] ? ` · ${added[t.added]}` : ""}
          {t.owner ? ` · 受 ${t.owner.user_name || t.owner.unit_name} 委派` : ""}
          {t.state === "blocked" ? " · 待加签人或受委派人办理" : ""}
        </p>
        {t.subject && <p>{t.subject}</p>}
      </div>
      <p className="muted">
        {t.unmanned && <span className="tag tag-yellow">{t.all_recused ? "应当回避" : "无人可办"}</span>}{" "}
        {describeAttention(t)}
      </p>
      <DueTag {...t} left={detail.halted ? undefined : t.left} />
    </li>
  );
}
