import { Alert } from "antd";
import { Link } from "react-router";
import { usePlacements } from "./api";
import "./placements.css";

/** Warns of periods that a late placement has cut short, and reminds the publisher of notices without a placement. */
export function PlacementAlerts({ number }: { number: string }) {
  const { data } = usePlacements(number);
  const short = data?.notices.filter((n) => n.short) ?? [];
  const lacking = data?.may ? data.notices.filter((n) => n.required && !n.current) : [];
  if (short.length + lacking.length === 0) {
    return null;
  }
  return (
    <div className="placement-alerts">
      {short.map((n) => (
        <Alert key={n.id} type="warning" showIcon title={`${n.label}发布晚了`} description={n.late} />
      ))}
      {lacking.length > 0 && (
        <Alert
          type="info"
          showIcon
          title={`${lacking.length} 份公告还没有登记在指定媒体的发布情况`}
          description={<Link to={`/cases/${encodeURIComponent(number)}?tab=notices`}>到「公告」里复制、登记</Link>}
        />
      )}
    </div>
  );
}
