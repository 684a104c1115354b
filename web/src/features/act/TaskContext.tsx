import { Link } from "react-router";
import type { CaseDetail, Task } from "../../api/types";
import { holderTitle, samePerson } from "../../lib/names";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { AnswerDots, Dot } from "../../components/AnswerDots";
import { labelled } from "../../components/Papers";
import { FileList } from "../../components/Uploads";
import { useEvents } from "../../components/useCase";
import { answersByStage, isMany, markOf, notableAnswers } from "../../lib/answers";
import { dueToday, hourOf, shortDay } from "../../lib/dates";
import { postFor } from "../../lib/posts";

/** What is asked of the decider, until when, in which post, and on which basis. */
export function TaskRequest({ detail, task }: { detail: CaseDetail; task: Task }) {
  const post = postFor(useMe().posts, task.holder);
  const basis = !task.added && detail.procedure.stages.find((s) => s.name === task.stage)?.basis.text;
  const late = !task.paused && (task.card === "red" || task.left?.tone === "red");
  const due = task.day && `${shortDay(task.day)}${hourOf(task.due)}`;
  const when = dueToday(task.day, task.due, useToday()) ? "今天" : due && `在${due}以前`;
  return (
    <section aria-label="请您办什么">
      <p className="asked-text">
        {task.optional ? "需要时可以" : `请您${late ? "尽快" : (when ?? "")}`}
        {task.does}。
      </p>
      {task.expected && <p className="muted">这一步没有期限，预计 {shortDay(task.expected)}前办完。</p>}
      {late && (
        <p className="act-late">
          {task.left?.text.includes("超期") ? task.left.text : "已超期"}
          {due && `：期限是${due}`}。
        </p>
      )}
      {post && !task.for && (
        <p className="muted">
          以「{post.unit_name} · {post.role_name}」的名义办理
        </p>
      )}
      {basis && <p className="muted">依据：{basis}</p>}
    </section>
  );
}

const shown = 3;

/** What the others have said. No objection and no condition is folded away. */
export function OtherAnswers({ detail }: { detail: CaseDetail }) {
  const heard = answersByStage(detail.tasks).filter((h) => h.tasks.some((t) => t.closed_at));
  const said = notableAnswers(heard);
  const first = Math.max(shown, said.filter((t) => markOf(t) !== "agreed").length);
  if (heard.length === 0) {
    return null;
  }
  return (
    <section className="said" aria-label="别人怎么说">
      <h3>别人怎么说</h3>
      {heard.filter(isMany).map((h) => (
        <AnswerDots key={h.stage} of={h} />
      ))}
      <Voices of={said.slice(0, first)} />
      {said.length > first && (
        <details>
          <summary>还有 {said.length - first} 条</summary>
          <Voices of={said.slice(first)} />
        </details>
      )}
    </section>
  );
}

function Voices({ of }: { of: Task[] }) {
  return (
    <ul className="said">
      {of.map((t) => (
        <li key={t.id} className="voice">
          <Dot mark={markOf(t)} />
          <p className="pre">
            <span className="muted">
              {holderTitle(t.holder)} · {t.title}：{t.label}
              {t.also_for && `（${samePerson(t)}）`}
            </span>
            {t.opinion && `\n${t.opinion}`}
          </p>
        </li>
      ))}
    </ul>
  );
}

/** The files of the application and of every answer so far. */
export function CaseFiles({ detail }: { detail: CaseDetail }) {
  const { number } = detail.case;
  const later = useEvents(number).data?.flatMap((e) => e.attachments ?? []) ?? [];
  const files = [...new Map([...detail.filing.attachments, ...later].map((f) => [f.id, f])).values()];
  return (
    <section className="said" aria-label="已有的材料">
      {files.length > 0 && <FileList files={labelled(detail.filing, files)} pictures />}
      <Link to={`/cases/${encodeURIComponent(number)}?tab=materials`} target="_blank">
        在新窗口看申请表全文
      </Link>
    </section>
  );
}
