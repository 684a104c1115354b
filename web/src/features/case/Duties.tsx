import { Link } from "react-router";
import type { Duty } from "../../api/types";
import { Payment } from "../../components/Payment";
import { DueTag, HolderTag } from "../../components/Tags";

/**
 * Lists a case's duties: work that is still owed but is not a workflow task, such as a payment. They are shown even
 * after the case has ended.
 */
export function Duties({ duties = [] }: { duties?: Duty[] }) {
  if (duties.length === 0) {
    return null;
  }
  return (
    <ul className="case-duties" aria-label="未办事项">
      {duties.map((duty) => (
        <li key={duty.id}>
          <strong>尚未办理：{duty.title}</strong>
          <Payment of={duty.payment} />
          <HolderTag holder={duty.holder} mine={duty.my} />
          {duty.vacant && <span className="tag tag-red">无人可办</span>}
          <DueTag {...duty} />
          {duty.page && !duty.debt && <Link to={duty.page}>{duty.my ? "去办理" : "查看"}</Link>}
        </li>
      ))}
    </ul>
  );
}
