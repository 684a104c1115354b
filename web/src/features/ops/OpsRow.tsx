import { Checkbox } from "antd";
import { Link, useLocation } from "react-router";
import type { MonitorRow } from "../../api/types";
import { AwaitedPerson, Reminders } from "../../components/Awaited";
import { clockTime, dayOf, plainDay } from "../../lib/dates";
import { formatState } from "./incidents";

interface Props {
  of: MonitorRow;
  today: string;
  /** A remedy for its case waits for a second person. */
  isProposed: boolean;
  ticked: boolean;
  /** Absent for a reader who may not act. */
  onTick?: (on: boolean) => void;
}

/** One line of the operators' table. It opens its incident, or its case if it has none. */
export function OpsRow({ of, today, isProposed, ticked, onTick }: Props) {
  const { search } = useLocation();
  const to = of.incident
    ? { pathname: `/ops/${encodeURIComponent(of.incident)}`, search }
    : `/cases/${encodeURIComponent(of.case ?? "")}`;
  const isOnlySlow = of.reason === "unread" || of.reason === "read" || of.reason === "silent";
  // The reason has a column of its own.
  const awaited = of.awaited && { ...of.awaited, who: of.awaited.who.replace(`（${of.reason_title}）`, "") };
  return (
    <tr aria-selected={onTick && ticked}>
      {onTick && (
        <td className="ops-tick">
          <Checkbox
            aria-label={`选择${of.title}`}
            disabled={of.remedies.length === 0}
            checked={ticked}
            onChange={(e) => onTick(e.target.checked)}
          />
        </td>
      )}
      <td className="ops-title">
        <Link
          className="row-link"
          to={to}
          preventScrollReset
          title={[of.case, of.case && of.title, of.sentence].filter(Boolean).join(" ")}
        >
          {of.title}
        </Link>
      </td>
      <td className="ops-step">{of.step}</td>
      <td className="ops-person">
        <span className="person">
          <AwaitedPerson of={awaited} fallback={of.responsible || of.unit_name} />
          {awaited && <span className="person-unit">{of.unit_name}</span>}
        </span>
      </td>
      <td className="ops-days cell-right">
        {of.late ? <span className="text-late">{of.late_days || "不足 1"}</span> : <span className="muted">—</span>}
      </td>
      <td className="ops-reason">{isOnlySlow ? of.reason_title : <span className="tag">{of.reason_title}</span>}</td>
      <td className="ops-reminders muted">
        {of.awaited?.people.length ? <Reminders of={of.awaited} short read={false} /> : "—"}
      </td>
      <td className="ops-last muted">{isProposed ? "已提交复核" : <LastRemedy of={of} today={today} />}</td>
    </tr>
  );
}

/** The newest remedy, which stands out on its day. Without one it says how far the incident's handling has come. */
function LastRemedy({ of: { last, state, assignee_name }, today }: { of: MonitorRow; today: string }) {
  if (!last || state === "resolved") {
    return !state || state === "open" ? "—" : formatState({ state, assignee_name });
  }
  const day = dayOf(last.at);
  return day === today ? (
    <strong>
      今天 {clockTime(last.at)} {last.label}
    </strong>
  ) : (
    `${plainDay(day)} ${last.label}`
  );
}
