import { Link } from "react-router";
import type { Performance } from "../../api/types";
import { moment } from "../../lib/dates";

const mostShown = 20;

/** The latest payments of the report's period that went ahead despite a warning, each with its reason. */
export function WarnedPayments({ of: payments = [] }: { of: Performance["warned_payments"] }) {
  if (payments.length === 0) {
    return null;
  }
  const latest = payments.slice(-mostShown).reverse();
  return (
    <section aria-label="有疑点的付款">
      <p>
        有疑点的付款共 {payments.length} 条
        {payments.length > mostShown && `，此处显示最近的 ${mostShown} 条，全部记录请导出效能报表查看`}：
      </p>
      <ul>
        {latest.map((p) => (
          <li key={p.source}>
            <Link
              to={
                p.contract
                  ? `/contracts/${encodeURIComponent(p.contract)}`
                  : `/cases/${encodeURIComponent(p.case ?? "")}`
              }
            >
              {p.title}
            </Link>
            ：{p.reason}。
            <span className="muted">
              {p.payer}登记，{moment(p.at)}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
