import type { CaseDetail, Task } from "../../api/types";
import { holderTitle, samePerson } from "../../lib/names";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { AnswerDots, Dot } from "../../components/AnswerDots";
import { CorrectLink } from "../../components/CorrectLink";
import { labelled } from "../../components/Papers";
import { FileList } from "../../components/Uploads";
import { useEvents } from "../../components/useCase";
import { answersByStage, isMany, isOvertaken, markOf, notableAnswers } from "../../lib/answers";
import { dueToday, hourOf, shortDay } from "../../lib/dates";
import { postFor } from "../../lib/posts";

/** What is asked of the decider, and until when. */
export function TaskRequest({ task }: { task: Task }) {
  const late = !task.paused && (task.card === "red" || task.left?.tone === "red");
  const due = task.day && `${shortDay(task.day)}${hourOf(task.due)}`;
  const when = dueToday(task.day, task.due, useToday()) ? "今天" : due && `在${due}以前`;
  return (
    <section className="act-request" aria-label="请您办什么">
      {task.optional ? "需要时可以" : `请您${late ? "尽快" : (when ?? "")}`}
      {task.does}。
      {late && (
        <span className="act-late">
          {task.left?.text.includes("超期") ? task.left.text : "已超期"}
          {due && `：期限是${due}`}。
        </span>
      )}
    </section>
  );
}

/** The legal basis of a task, and for one that can send the case back, the shorter way to mend a slip. */
export function TaskHelp({ detail, task }: { detail: CaseDetail; task: Task }) {
  const stage = detail.procedure.stages.find((s) => s.name === task.stage);
  const basis = !task.added && (task.brief?.basis ?? task.basis?.text ?? stage?.basis.text);
  const sendsBack = task.options.some((o) => o.effect === "back" || ["return", "supplement"].includes(o.answer));
  return (
    <div className="act-help muted">
      {sendsBack && (
        <p>
          只是写错了的，不必退回。
          <CorrectLink number={detail.case.number} />
        </p>
      )}
      {basis && (
        <details>
          <summary>这一步的依据</summary>
          {basis}
        </details>
      )}
    </div>
  );
}

/** The post in which a user who has several answers a task. */
export function ActingPost({ task }: { task: Task }) {
  const { posts } = useMe();
  const post = postFor(posts, task.holder);
  if (!post || task.for || posts.length < 2) {
    return null;
  }
  return (
    <p className="muted">
      以「{post.unit_name} · {post.role_name}」的名义办理
    </p>
  );
}

const shown = 3;

/**
 * What the others have said. No objection and no condition is folded away, unless a result stands above that has overtaken them.
 * The opinion that heads the task is not repeated.
 */
export function OtherAnswers({ detail, task }: { detail: CaseDetail; task?: Task }) {
  const heard = answersByStage(detail.tasks).filter((h) => h.tasks.some((t) => t.closed_at));
  const said = notableAnswers(heard).filter((t) => !t.opinion || t.opinion !== task?.asked?.text);
  const counted = heard.filter((h) => isMany(h) && !isOvertaken(h, detail.tasks));
  const isSettled = Boolean(task?.brief?.tables?.length);
  const first = Math.max(shown, said.filter((t) => markOf(t) !== "agreed").length);
  if (said.length === 0 && (isSettled || counted.length === 0)) {
    return null;
  }
  if (isSettled) {
    return (
      <details>
        <summary>前面环节的意见 {said.length} 条</summary>
        <Voices of={said} />
      </details>
    );
  }
  return (
    <section className="said" aria-label="别人怎么说">
      <h3>别人怎么说</h3>
      {counted.map((h) => (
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
          {markOf(t) !== "agreed" && <Dot mark={markOf(t)} />}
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
  const list = <FileList files={labelled(detail.filing, files)} pictures />;
  if (files.length === 0) {
    return null;
  }
  return (
    <section aria-label="已有的材料">
      {files.length > shown ? (
        <details>
          <summary>附件 {files.length} 份</summary>
          {list}
        </details>
      ) : (
        list
      )}
    </section>
  );
}
