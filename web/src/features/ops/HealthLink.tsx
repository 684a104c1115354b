import { CheckCircleOutlined, RightOutlined, WarningOutlined } from "@ant-design/icons";
import { Link } from "react-router";
import { useSystemHealth } from "./api";

/**
 * Links to the system health page, and names the worst failure. This is needed because a database that cannot be
 * written to cannot record an incident either.
 */
export function HealthLink() {
  const verdict = useSystemHealth(60_000).data?.verdict;
  const [worst] = verdict?.why ?? [];
  return (
    <Link to="/ops/health" className={`ops-health ops-verdict-${verdict?.level}`} title={worst}>
      {worst ? <WarningOutlined aria-hidden /> : verdict && <CheckCircleOutlined aria-hidden />}
      <span className="muted">系统健康</span>
      <strong className="ops-verdict-word">{worst ?? verdict?.word}</strong>
      <RightOutlined aria-hidden />
    </Link>
  );
}
