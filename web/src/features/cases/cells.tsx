import { CheckCircleOutlined, MinusCircleOutlined } from "@ant-design/icons";
import { Link } from "react-router";
import type { Case } from "../../api/types";
import { useToday } from "../../app/now";
import { AwaitedPerson, UrgeButton } from "../../components/Awaited";
import { dayOf, plainDay, shortDay } from "../../lib/dates";
import { formatYuan } from "../../lib/money";
import { withWaitWords } from "../../lib/waits";

const nothing = <span className="muted cases-nothing">—</span>;

/** Returns a case with the task of the reader's own units, if the list names one, in place of its nearest task. */
export function withOwnStep(c: Case): Case {
  if (!c.own) {
    return c;
  }
  const { next_title, next_who, next_due, next_day, left, card, paused } = c.own;
  return { ...c, next_title, next_who, next_due, next_day, left, card, paused };
}

/** The link that covers a case's row, and why an auditor's filter has selected the case. */
export function TitleCell({ of: c }: { of: Case }) {
  const about = [
    c.title,
    `${c.kind_name} · ${c.unit_name}`,
    !c.closed_at && stepOf(c),
    c.amount && `金额：${c.amount.title}`,
  ];
  return (
    <>
      <Link className="row-link" to={`/cases/${encodeURIComponent(c.number)}`} title={about.filter(Boolean).join("\n")}>
        {c.title}
      </Link>
      {c.irregularities?.length ? <p className="cases-reason">不合规情形：{c.irregularities.join("；")}</p> : null}
      {c.payment_warnings?.length ? <p className="cases-reason">付款疑点：{c.payment_warnings.join("；")}</p> : null}
    </>
  );
}

/** Names an open case's phase together with its pending stage. */
export function stepOf(c: { segment?: string; next_title?: string; next_who?: string }): string {
  return [...new Set([c.segment, withWaitWords(c).next_title].filter(Boolean))].join("：");
}

/** The pending stage of a case, or when and how it has ended. */
export function StepCell({ of: c }: { of: Case }) {
  if (!c.closed_at) {
    return withWaitWords(c).next_title || c.state_name;
  }
  const Icon = c.state === "completed" ? CheckCircleOutlined : MinusCircleOutlined;
  return (
    <span className="muted">
      <Icon aria-hidden /> {plainDay(dayOf(c.closed_at))} {c.end_name ?? c.state_name}
    </span>
  );
}

/** Shows who has to act next in a case, and why it is stuck if it is. A late case can be urged from here. */
export function HolderCell({ of: c }: { of: Case }) {
  if (c.closed_at && !c.unreadable) {
    return nothing;
  }
  const [cause] = c.stuck ?? [];
  if (!c.next_who && !cause) {
    return <span className="muted">系统处理中</span>;
  }

  const isSaidByName = cause === "无人可办" && c.awaited?.nobody; // as in 李四（账号已停用）
  return (
    <span className="cases-who">
      <span>
        <AwaitedPerson of={c.awaited} fallback={withWaitWords(c).next_who} />
      </span>
      {c.open_tasks > 1 && !cause && <span className="muted">等 {c.open_tasks} 项</span>}
      {cause && !isSaidByName && <span className="tag tag-yellow">{cause}</span>}
      {c.late && !cause && <UrgeButton of={c.awaited} />}
    </span>
  );
}

/** Shows a case's nearest deadline, or the time left if that is short. Only the reader's own delay is red. */
export function TimeLeftCell({ of: c }: { of: Case }) {
  if (c.closed_at) {
    return c.was_late ? <span className="muted">曾超期</span> : nothing;
  }
  if (c.suspended) {
    return <span className="muted">已挂起</span>;
  }
  if (c.late_elsewhere && !c.own) {
    return <span className="muted">其他单位超期</span>;
  }
  if (c.paused) {
    return c.late && c.card === "red" ? <span className="text-late">超期后暂停计时</span> : "已暂停计时";
  }
  if (c.begins) {
    return `${shortDay(c.begins)}起`;
  }
  if (c.left?.tone === "red" || c.left?.tone === "yellow") {
    return <span className={c.late && c.left.tone === "red" ? "text-late" : "text-soon"}>{c.left.text}</span>;
  }
  return shortDay(c.next_day) || nothing;
}

/** The day of filing. One of another year is in figures, which fit the column. */
export function StartCell({ of: c }: { of: Case }) {
  const day = dayOf(c.started_at);
  return day.slice(0, 4) === useToday().slice(0, 4) ? plainDay(day) : day;
}

export function AmountCell({ of: c }: { of: Case }) {
  return c.amount ? <span>{formatYuan(c.amount.fen)}</span> : nothing;
}
