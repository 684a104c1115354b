import { Drawer } from "antd";
import { useState } from "react";
import type { Task } from "../../api/types";
import type { CaseProps } from "../../app/feature";
import { AwaitedPerson, ReadTag, Reminders, UrgeButton } from "../../components/Awaited";
import { Avatar } from "../../components/Person";
import { DueTag } from "../../components/Tags";
import { added, holderTitle, signs } from "../../lib/names";
import { roundNote } from "../../lib/stages";
import { useDrawerSize } from "../act/ActDrawer";
import { Deliveries } from "./Deliveries";

/** Up to this many tasks beside the first are listed at once. */
const unfolded = 2;

/** For whom a case waits, by name: the most pressing task in full, and the others in a line each. */
export function Awaiting({ detail }: CaseProps) {
  const { tasks: ids = [], whole, remarks } = detail.awaiting;
  const tasks = ids.flatMap((id) => detail.tasks.find((t) => t.id === id) ?? []);
  const [first, ...others] = tasks;
  if (!first) {
    return null;
  }
  // Where the case's sentence stands above, it has said what the case waits for.
  if (!whole) {
    return <Others tasks={tasks} lead="共" />;
  }
  return (
    <>
      <First task={first} isMain={!tasks.some((t) => t.my)} />
      {remarks && <p className="awaiting-inset">{remarks}</p>}
      {others.length > 0 && <Others tasks={others} lead="另有" first={first} />}
    </>
  );
}

/** `isMain` makes 催办 the page's filled button. */
function First({ task, isMain }: { task: Task; isMain: boolean }) {
  const { awaited } = task;
  const [does] = task.does.split("；"); // what follows is advice to the holder
  const isSubstitute = task.recused && !task.added && task.recused.from.role !== task.holder.role;
  return (
    <div className="awaiting awaiting-task">
      <Avatar name={awaited?.nobody ? undefined : awaited?.who} size="large" />
      <div className="awaiting-words">
        <div className="awaiting-line">
          <p>
            {awaited?.nobody ? (
              <>
                「{task.title}」无人可办：<strong className="person-nobody">{awaited.who}</strong>
              </>
            ) : (
              <>
                等待{task.my ? "您" : <strong> {awaited?.who ?? holderTitle(task.holder)} </strong>}
                {isSubstitute ? `代为办理「${task.title}」` : does}
              </>
            )}
          </p>
          {!task.my && <ReadTag of={awaited} />}
          <UrgeButton of={awaited} primary={isMain} />
        </div>
        <p className="muted">{[awaited?.post, ...listNotes(task)].filter(Boolean).join(" · ")}</p>
      </div>
      <DueTag {...task} />
      {!task.my && Boolean(awaited?.people.length) && (
        <p className="awaiting-reminders">
          <Reminders of={awaited} /> <DeliveriesLink number={task.case} />
        </p>
      )}
    </div>
  );
}

/** `first` is the task that is shown above, and that 全部催办 includes. */
function Others({ tasks, lead, first }: { tasks: Task[]; lead: string; first?: Task }) {
  const unread = tasks.filter((t) => t.awaited && !t.awaited.read).length;
  const urgeable = [...(first ? [first] : []), ...tasks].filter((t) => t.awaited?.may_urge && t.state === "open");
  const oneOfEachStage = [...new Map(urgeable.map((t) => [t.stage, t.id])).values()];
  const list = (
    <ul>
      {tasks.map((t) => (
        <li key={t.id} className="awaiting-task">
          <AwaitedPerson of={t.awaited} fallback={holderTitle(t.holder)} unit />
          <span className="muted">{[t.title, ...listNotes(t)].join(" · ")}</span>
          <span className="muted">
            <Reminders of={t.awaited} short />
          </span>
          <DueTag {...t} />
          <span>
            <UrgeButton of={t.awaited} />
          </span>
        </li>
      ))}
    </ul>
  );
  if (tasks.length === 1 && urgeable.length < 2) {
    return <div className="awaiting-others">{list}</div>;
  }
  return (
    <div className="awaiting-others">
      <details open={tasks.length <= unfolded}>
        <summary>
          {lead} {tasks.length} 项待办{unread > 0 && `，${unread} 项未读`}
        </summary>
        {list}
      </details>
      {urgeable.length > 1 && <UrgeButton of={urgeable[0]?.awaited} all={oneOfEachStage} />}
    </div>
  );
}

/** What sets a task apart: its subject, how it came to its holder, and what holds it up. */
function listNotes(t: Task): string[] {
  const notes = [
    t.subject,
    roundNote(t).slice(1, -1), // without its brackets
    signs[t.sign ?? ""],
    added[t.added ?? ""],
    t.owner && `受 ${t.owner.user_name || t.owner.unit_name} 委派`,
    t.state === "blocked" && "待加签人或受委派人办理",
    t.overdue && t.card !== "red" && "接手时本环节已超期",
    t.escalated && `已上报 ${t.escalated}`,
  ];
  return notes.flatMap((note) => note || []);
}

function DeliveriesLink({ number }: { number: string }) {
  const [open, setOpen] = useState(false);
  const size = useDrawerSize(false);
  return (
    <>
      <button type="button" className="link-button" onClick={() => setOpen(true)}>
        送达记录
      </button>
      <Drawer title="送达记录" open={open} size={size} onClose={() => setOpen(false)} destroyOnHidden>
        <Deliveries number={number} />
      </Drawer>
    </>
  );
}
