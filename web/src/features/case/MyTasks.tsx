import { Button } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import type { ActionOffer, CaseDetail, Task } from "../../api/types";
import { Slot } from "../../app/Slot";
import { useMe } from "../../app/session";
import { ActingTag } from "../../components/Tags";
import { Todo } from "../../components/Todo";
import { isOpen } from "../../lib/answers";
import { answersOf } from "../act/actions";
import { TasksToPrepare } from "./TasksToPrepare";

interface Props {
  detail: CaseDetail;
  onAct: (offers: ActionOffer[]) => void;
}

/** Of more tasks than this, the rest are listed on request. */
const listed = 4;

/** What the user has to do in the case and in its child cases, and the steps that he may take if they are needed. */
export function MyTasks({ detail, onAct }: Props) {
  const [all, setAll] = useState(false);
  const me = useMe().user.id;
  const wasClerk = detail.clerks?.some((clerk) => clerk.user === me);
  const mine = detail.tasks.filter((t) => t.my && isOpen(t));
  // An amendment that has been opened is optional for the case, but its holder has to finish it.
  const isOffer = (t: Task) => t.optional && !detail.actions.some((a) => a.action === "amend" && a.stage === t.stage);
  const optional = mine.filter((t) => isOffer(t) && answersOf(detail.actions, t.id).some((a) => a.allowed));
  const inChildren = (detail.child_tasks ?? []).map((row) => row.task).filter((t) => !t.optional);
  const due = [...mine.filter((t) => !isOffer(t)), ...inChildren];
  return (
    <section className="panel panel-pad actions" aria-labelledby="actions-title">
      <h2 id="actions-title">我的待办</h2>
      <ul>
        {(all ? due : due.slice(0, listed)).map((task, i) =>
          task.case === detail.case.number ? (
            <OwnTask key={task.id} task={task} isFirst={i === 0} detail={detail} onAct={onAct} />
          ) : (
            <ChildTask key={task.id} task={task} isFirst={i === 0} />
          ),
        )}
        {!all && due.length > listed && (
          <li className="todo">
            <button type="button" className="link-button" onClick={() => setAll(true)}>
              另有 {due.length - listed} 项
            </button>
          </li>
        )}
        {wasClerk && <TasksToPrepare detail={detail} />}
        <Slot name="caseTodos" props={{ detail }} />
        {optional.length > 0 && (
          <li className="todo todo-optional">
            <span className="muted">可选</span>
            {optional.map((task) => (
              <button
                key={task.id}
                type="button"
                className="link-button"
                aria-label={`办理：${task.title}`}
                onClick={() => onAct(answersOf(detail.actions, task.id))}
              >
                {task.title}
              </button>
            ))}
          </li>
        )}
      </ul>
    </section>
  );
}

interface TaskProps {
  task: Task;
  /** Its button is the page's filled one. */
  isFirst: boolean;
}

function OwnTask({ task, isFirst, detail, onAct }: Props & TaskProps) {
  const answers = answersOf(detail.actions, task.id);
  const decidable = answers.some((a) => a.allowed);
  const first = task.suspended ? undefined : answers.find((a) => a.first)?.first;
  const note = decidable ? task.subject : answers[0]?.why_not;
  const transfer = detail.actions.find((a) => a.task === task.id && a.action === "transfer" && a.allowed);
  const isPinned = isFirst && Boolean(decidable || first);
  const isInHead = isPinned && decidable && detail.awaiting.whole && detail.awaiting.tasks?.[0] === task.id;
  return (
    <Todo title={task.title} tag={<Tags task={task} />} note={note} className={isInHead ? "todo-in-head" : undefined}>
      <span className={isPinned ? "todo-buttons todo-pinned" : "todo-buttons"}>
        {isPinned && transfer && (
          <Button className="todo-transfer" onClick={() => onAct([transfer])}>
            {transfer.label}
          </Button>
        )}
        {first && (
          <Link to={first.link}>
            <Button type={isFirst ? "primary" : "default"} tabIndex={-1}>
              {first.label}
            </Button>
          </Link>
        )}
        {decidable && (
          <Button
            type={isFirst && !first ? "primary" : "default"}
            aria-label={`办理：${task.does || task.title}`}
            onClick={() => onAct(answers)}
          >
            办理
          </Button>
        )}
      </span>
    </Todo>
  );
}

function ChildTask({ task, isFirst }: TaskProps) {
  const to = `/cases/${encodeURIComponent(task.case)}?${new URLSearchParams({ act: task.id })}`;
  const label = task.suspended ? "查看" : "去办理";
  return (
    <Todo title={task.title} tag={<Tags task={task} />} note={task.case_title}>
      <Link to={to}>
        <Button type={isFirst ? "primary" : "default"} tabIndex={-1} aria-label={`${label}：${task.title}`}>
          {label}
        </Button>
      </Link>
    </Todo>
  );
}

const cards: Record<string, string> = { yellow: "黄牌", red: "红牌" };

/** The time that is left, in the colour of the task's card, and on whose behalf the user acts. */
function Tags({ task }: { task: Task }) {
  const words = task.suspended ? "已挂起" : [cards[task.card ?? ""], task.left?.text].filter(Boolean).join(" · ");
  const colour = (!task.suspended && task.card) || "grey";
  return (
    <>
      {words && <span className={`tag tag-${colour}`}>{words}</span>} {task.for && <ActingTag who={task.for} />}
    </>
  );
}
