import { Button } from "antd";
import { Link } from "react-router";
import type { Duty } from "../../api/types";
import { Payment } from "../../components/Payment";
import { DueTag } from "../../components/Tags";

/**
 * A row of the work list for a duty, which is work that is owed but is not a workflow task. Its button leads to the
 * page on which the work is done.
 */
export function DutyItem({ duty }: { duty: Duty }) {
  const { holder } = duty;
  const casePage = duty.case && `/cases/${encodeURIComponent(duty.case)}`;
  const to = duty.page ?? casePage;
  const label = duty.my ? "去办理" : "查看";
  return (
    <li className="task" title={duty.note}>
      <span className="task-tick" />
      <div className="task-main">
        <p className="task-title">{to ? <Link to={to}>{duty.matter}</Link> : duty.matter}</p>
        <p className="task-meta">
          <span>{duty.title}</span>
          <Payment of={duty.payment} />
          {duty.note && <span>{duty.note}</span>}
          {duty.case && <span className="num only-wide">{duty.case}</span>}
          {duty.vacant && <span className="tag tag-red">无人可办</span>}
        </p>
      </div>
      <div className="task-who">
        <span className="task-label">{holder.user_name || holder.role_name}</span>
        <span className="task-name">{holder.unit_name}</span>
      </div>
      <div className="task-due">
        <DueTag {...duty} />
      </div>
      <div className="task-button">
        {to && (
          <Link to={to} tabIndex={-1} className="task-open">
            <Button size="small" aria-label={`${duty.title}，${label} ${duty.matter}`}>
              {label}
            </Button>
          </Link>
        )}
      </div>
    </li>
  );
}
