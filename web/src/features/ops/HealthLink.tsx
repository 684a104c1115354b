import { LinkButton } from "../../components/LinkButton";
import { useSystemHealth } from "./api";

/** Leads to 系统健康, and shows its verdict unless all is well. A database that cannot be written opens no incident. */
export function HealthLink() {
  const verdict = useSystemHealth(60_000).data?.verdict;
  const troubled = verdict !== undefined && verdict.level !== "normal";
  return (
    <LinkButton to="/ops/health" danger={troubled}>
      {troubled ? `系统健康：${verdict.word}` : "系统健康"}
    </LinkButton>
  );
}
