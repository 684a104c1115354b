import type { Case } from "../../api/types";
import { DueTag } from "../../components/Tags";
import { moment, shortDay } from "../../lib/dates";
import { withWaitWords } from "../../lib/waits";

/** Shows who has to act next in a case, and why it is stuck if it is. */
export function HolderCell({ of: c }: { of: Case }) {
  if (c.closed_at && !c.unreadable) {
    return <span className="muted">无</span>;
  }
  const stuck = c.stuck ?? [];
  if (!c.next_who && stuck.length === 0) {
    return <span className="muted">系统处理中</span>;
  }
  return (
    <span>
      {withWaitWords(c).next_who}
      {c.open_tasks > 1 ? <span className="muted who-more">另有 {c.open_tasks - 1} 项待办</span> : null}
      {stuck.map((cause) => (
        <span key={cause} className="tag tag-yellow">
          {cause}
        </span>
      ))}
    </span>
  );
}

/** Marks a case that has missed a deadline, unless it is overdue now. It is grey, since any unit may have missed it. */
export function WasLateTag({ of: c }: { of: Case }) {
  return c.was_late && c.card !== "red" ? <span className="tag tag-grey">曾超期</span> : null;
}

/** Returns a case with the task of the reader's own units, if the list names one, in place of its nearest task. */
export function withOwnStep(c: Case): Case {
  if (!c.own) {
    return c;
  }
  const { next_title, next_who, next_due, next_day, left, card, paused } = c.own;
  return { ...c, next_title, next_who, next_due, next_day, left, card, paused };
}

/** Shows the time left until a case's nearest deadline, or when the case ended. Only the reader's own delay is red. */
export function TimeLeftCell({ of: c }: { of: Case }) {
  if (c.closed_at) {
    return <span className="muted">{moment(c.closed_at)} 结束</span>;
  }
  if (c.suspended) {
    return <span className="due due-paused">已挂起</span>;
  }
  if (c.late_elsewhere && !c.own) {
    return (
      <span className="due due-none">
        <span className="due-left">其他单位超期</span>
        {c.next_day && <span className="due-day">{shortDay(c.next_day)}到期</span>}
      </span>
    );
  }
  return <DueTag day={c.next_day} begins={c.begins} left={c.left} card={c.card} paused={c.paused} />;
}

/**
 * Names an open case's phase together with its pending stage. The phase 受理 (acceptance) alone would read as
 * “accepted”.
 */
export function stepOf(c: { segment?: string; next_title?: string; next_who?: string }): string {
  return [...new Set([c.segment, withWaitWords(c).next_title].filter(Boolean))].join("：");
}

/** Lists why an auditor's filter has selected a case: its irregularities, or the warnings about its payments. */
export function AuditReasons({ of: c }: { of: Case }) {
  if (c.irregularities?.length) {
    return <span className="muted">不合规情形：{c.irregularities.join("；")}</span>;
  }
  if (!c.payment_warnings?.length) {
    return null;
  }
  return <span className="muted">付款疑点：{c.payment_warnings.join("；")}</span>;
}
