import type { Case } from "../../api/types";
import { DueTag } from "../../components/Tags";
import { moment } from "../../lib/dates";

/** For whom a case waits. */
export function HolderCell({ of: c }: { of: Case }) {
  if (c.closed_at) {
    return <span className="muted">无需等待</span>;
  }
  const stuck = c.stuck ?? [];
  if (!c.next_who && stuck.length === 0) {
    return <span className="muted">流程推进中</span>;
  }
  return (
    <span>
      {c.next_who}
      {c.open_tasks > 1 ? <span className="muted who-more">另有 {c.open_tasks - 1} 项待办</span> : null}
      {stuck.map((cause) => (
        <span key={cause} className="tag tag-yellow">
          {cause}
        </span>
      ))}
    </span>
  );
}

/** Marks a case that has missed a deadline, unless its red card says so. */
export function WasLateTag({ of: c }: { of: Case }) {
  return c.was_late && c.card !== "red" ? <span className="tag tag-red">曾经超期</span> : null;
}

/** What is left of its nearest deadline. */
export function TimeLeftCell({ of: c }: { of: Case }) {
  return c.closed_at ? (
    <span className="muted">{moment(c.closed_at)} 结束</span>
  ) : (
    <DueTag day={c.next_day} left={c.left} card={c.card} paused={c.paused} />
  );
}

/** The segment of an open case with the stage that is waited for: 「受理」 alone reads as if it had been accepted. */
export function stepOf(c: { segment?: string; next_title?: string }): string {
  return [...new Set([c.segment, c.next_title].filter(Boolean))].join("：");
}

/** The warnings despite which a case has paid. */
export function PaymentWarnings({ of: c }: { of: Case }) {
  if (!c.payment_warnings?.length) {
    return null;
  }
  return <span className="muted">付款疑点：{c.payment_warnings.join("；")}</span>;
}
