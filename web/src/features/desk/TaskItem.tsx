import { Button, Checkbox } from "antd";
import { memo } from "react";
import { Link } from "react-router";
import type { TaskRow } from "../../api/types";
import { useMe } from "../../app/session";
import { AwaitedPerson, Reminders, UrgeButton } from "../../components/Awaited";
import { Payment } from "../../components/Payment";
import { ActingTag, DueTag } from "../../components/Tags";
import { moment } from "../../lib/dates";
import { added, holderTitle, signs } from "../../lib/names";
import { postFor } from "../../lib/posts";
import { roundNote } from "../../lib/stages";

interface Props {
  row: TaskRow;
  /** The assistant whose answer waits for the user to submit it. */
  preparedBy?: string;
  /** Opens the drawer in which one decides. */
  onDecide: (task: string) => void;
  /** Undefined if this task cannot be answered together with others. */
  ticked?: boolean;
  onTick: (row: TaskRow, on: boolean) => void;
}

/** One row of the task list: the subject, who asks or is waited for, the time left, and one button. */
export const TaskItem = memo(Item); // a tick draws one row anew, not hundreds

function Item({ row, preparedBy, onDecide, ticked, onTick }: Props) {
  const { task, sentence } = row;
  const open = task.state === "open" || task.state === "blocked";
  const mine = task.state === "open" && task.my;
  const canAct = mine && !task.suspended;
  const to = `/cases/${encodeURIComponent(task.case)}`;
  // If something has to be done before the answer, the row leads there first.
  const first = canAct ? row.actions?.find((a) => a.first)?.first : undefined;
  const direct = canAct && Boolean(row.actions?.length) && !first; // the pane says why an answer is blocked
  const unread = mine && !task.read_at;
  const { posts } = useMe();
  const post = mine && !task.for ? postFor(posts, task.holder) : undefined;
  // The task names a merged unit together with its successor.
  const unitName = (post?.unit === task.holder.unit && task.holder.unit_name) || post?.unit_name;
  const unit = posts.some((p) => p.unit !== post?.unit) ? `${unitName} ` : "";
  const whose = task.for ? ` 代 ${task.for}` : "";
  return (
    <li className="task" data-unread={unread || undefined} title={sentence.text}>
      <span className="task-tick">
        {ticked !== undefined && (
          <Checkbox
            checked={ticked}
            onChange={(e) => onTick(row, e.target.checked)}
            aria-label={`选择：${task.case_title}`}
          />
        )}
      </span>
      <div className="task-main">
        <p className="task-title">
          <Link to={to}>{task.case_title}</Link>
          {unread && <span className="visually-hidden">（未读）</span>}
        </p>
        {task.gist && <p>{task.gist}</p>}
        {row.batch?.singly && <p className="task-singly">{row.batch.singly}</p>}
        <p className="task-meta">
          <span>
            {task.title}
            {roundNote(task)}
            {task.subject ? ` · ${task.subject}` : ""}
          </span>
          <Payment of={row.payment} />
          <span className="num only-wide">{task.case}</span>
          {preparedBy && <span className="tag tag-accent">{preparedBy}已代拟，待您签发</span>}
          {post && <span className="tag tag-grey">{unit + post.role_name}</span>}
          {task.sign && signs[task.sign] ? <span>{signs[task.sign]}</span> : null}
          {task.added && added[task.added] ? <span className="tag tag-grey">{added[task.added]}</span> : null}
          {row.halted ? <span className="tag tag-yellow">系统故障，非办理人原因</span> : null}
          {task.late && <span className="tag tag-red">曾超期</span>}
          {task.urged ? <span className="tag tag-yellow">被催办 {task.urged} 次</span> : null}
          {open && task.for ? <ActingTag who={task.for} /> : null}
        </p>
      </div>
      <Who row={row} />
      <div className="task-due">
        {open ? (
          <DueTag {...task} {...row.pay_by} />
        ) : (
          <span className="due">
            {task.label || task.why_closed || "已办"}
            <span className="due-day">{moment(task.closed_at)}</span>
          </span>
        )}
      </div>
      <div className="task-button">
        {!task.my && <UrgeButton of={task.awaited} />}
        {direct ? (
          <Button
            className="task-open"
            size="small"
            aria-label={`办理：${task.case_title}${whose}`}
            onClick={() => onDecide(task.id)}
          >
            办理
          </Button>
        ) : (
          <Link to={first?.link ?? to} tabIndex={-1} className="task-open">
            <Button size="small" aria-label={`${first?.label ?? "查看"}：${task.case_title}${whose}`}>
              {first?.label ?? "查看"}
            </Button>
          </Link>
        )}
      </div>
    </li>
  );
}

/** Of one's own task who asks; of somebody else's who is waited for, or who has done it. */
function Who({ row: { task } }: { row: TaskRow }) {
  const isOpen = task.state === "open" || task.state === "blocked";
  if (isOpen && !task.my) {
    return (
      <div className="task-who task-awaited">
        <span className="task-name">
          <AwaitedPerson of={task.awaited} fallback={holderTitle(task.holder)} />
        </span>
        <span className="task-label task-name">
          <Reminders of={task.awaited} short />
        </span>
      </div>
    );
  }
  return (
    <div className="task-who">
      <span className={isOpen ? "visually-hidden" : "task-label"}>{isOpen ? "来自" : "办理人"}</span>
      <span className="task-name">{isOpen ? task.applicant : task.actor_name || task.holder.unit_name}</span>
    </div>
  );
}
