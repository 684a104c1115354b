import type { CaseDetail, Task } from "../../api/types";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { Abridged } from "../../components/Abridged";
import { AnswerDots, Dot } from "../../components/AnswerDots";
import { CorrectLink } from "../../components/CorrectLink";
import { labelled } from "../../components/Papers";
import { FileList } from "../../components/Uploads";
import { useEvents } from "../../components/useCase";
import { divideAnswers, markOf } from "../../lib/answers";
import { dueToday, hourOf, shortDay } from "../../lib/dates";
import { holderTitle, samePerson } from "../../lib/names";
import { postFor } from "../../lib/posts";

/** Says in one sentence what a task asks of the user, and by when. */
export function TaskRequest({ task }: { task: Task }) {
  const late = !task.paused && (task.card === "red" || task.left?.tone === "red");
  const due = task.day && `${shortDay(task.day)}${hourOf(task.due)}`;
  const when = dueToday(task.day, task.due, useToday()) ? "今天" : due && `在${due}前`;
  if (task.suspended) {
    return (
      <section className="act-request" aria-label="办理要求">
        本办件已挂起，请在解除挂起后{task.does}。
      </section>
    );
  }
  return (
    <section className="act-request" aria-label="办理要求">
      {task.optional ? "本项为可选，您可以" : `请您${late ? "尽快" : (when ?? "")}`}
      {task.does}。{!due && !task.optional && task.expected && `本待办无期限，预计${shortDay(task.expected)}前办完。`}
      {late && (
        <span className="act-late">
          {task.left?.late ? task.left.text : "已超期"}
          {due && `：期限为${due}`}。
        </span>
      )}
      {!late && task.overdue && !task.paused && (
        <span className="act-late">
          本环节期限为{shortDay(task.overdue.day)}，已过；您按上述时间办完，不计本人超期。
        </span>
      )}
      {!late && task.missed && !task.overdue && (
        <span className="act-late">原期限为{shortDay(task.missed.day)}，已记为超期。</span>
      )}
    </section>
  );
}

/**
 * Shows the legal basis of a task. If the task can send the case back, it also points out that a typing mistake can
 * simply be corrected.
 */
export function TaskHelp({ detail, task }: { detail: CaseDetail; task: Task }) {
  const stage = detail.procedure.stages.find((s) => s.name === task.stage);
  const basis = !task.added && (task.brief?.basis ?? task.basis?.text ?? stage?.basis.text);
  const sendsBack = task.options.some((o) => o.effect === "back" || ["return", "supplement"].includes(o.answer));
  return (
    <div className="act-help muted">
      {sendsBack && (
        <p>
          如仅为填写错误，无需退回。
          <CorrectLink number={detail.case.number} />
        </p>
      )}
      {basis && (
        <details>
          <summary>本环节依据</summary>
          {basis}
        </details>
      )}
    </div>
  );
}

/** For a user with several posts, says in which of them the task is answered. */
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

interface AnswersProps {
  detail: CaseDetail;
  task: Task;
}

/** The objections and refusals that still bear on a task. None is folded away. */
export function OpposingAnswers({ detail, task }: AnswersProps) {
  const { objections } = divideAnswers(detail.tasks, task);
  if (objections.length === 0) {
    return null;
  }
  return (
    <section className="said opposed" aria-label="不同意见">
      <h3>有 {objections.length} 条不同意见</h3>
      <Voices of={objections} />
    </section>
  );
}

/** What else the others have said. No condition is folded away, unless a result stands above or a later decision has settled it. */
export function OtherAnswers({ detail, task }: AnswersProps) {
  const { counted, remarks, earlier } = divideAnswers(detail.tasks, task);
  const hasResult = Boolean(task.brief?.tables?.length);
  const conditions = remarks.filter((t) => markOf(t) !== "agreed").length;
  const first = hasResult ? 0 : Math.max(shown, conditions);
  const [open, folded] = [remarks.slice(0, first), [...remarks.slice(first), ...earlier]];
  const rest = folded.length > 0 && (
    <details>
      <summary>{open.length > 0 ? `另有 ${folded.length} 条` : `前序环节意见 ${folded.length} 条`}</summary>
      <Voices of={folded} />
    </details>
  );
  if (open.length + counted.length === 0) {
    return rest;
  }
  return (
    <section className="said" aria-label="各方意见">
      <h3>各方意见</h3>
      {counted.map((h) => (
        <AnswerDots key={h.stage} of={h} />
      ))}
      {open.length > 0 && <Voices of={open} />}
      {rest}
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

/** How many events before a task its lane's last round may begin. A stage that ran only once may lie years back. */
const maxEventsBack = 4000;

/** The files so far that the task's brief does not show; in an abridged case, back to the last round of the task's lane. */
export function CaseFiles({ detail, task }: { detail: CaseDetail; task?: Task }) {
  const lastOfStage = new Map(detail.tasks.filter((t) => t.lane === task?.lane).map((t) => [t.stage, t.seq]));
  const recent = [...lastOfStage.values()].filter((seq) => seq >= (task?.seq ?? 0) - maxEventsBack);
  const since = Math.min(detail.case.seq, ...recent);
  const later = useEvents(detail, since).data?.flatMap((e) => e.attachments ?? []) ?? [];
  const inBrief = (task?.brief?.fields ?? []).flatMap((field) => detail.filing.form[field]);
  const all = new Map([...detail.filing.attachments, ...later].map((f) => [f.id, f]));
  const files = [...all.values()].filter((f) => !inBrief.includes(f.id));
  const list = <FileList files={labelled(detail.filing, files)} pictures />;
  if (files.length === 0 && !detail.abridged) {
    return null;
  }
  return (
    <section aria-label="已有材料">
      {files.length > shown ? (
        <details>
          <summary>附件 {files.length} 份</summary>
          {list}
        </details>
      ) : (
        list
      )}
      <Abridged detail={detail} inTask />
    </section>
  );
}
