import { Alert, Button } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import type { CaseDetail } from "../../api/types";
import { StateTag } from "../../components/Tags";
import { useSimilarCases } from "./api";

const few = 3;

/** Warns that the same work is being applied for elsewhere, or that the same person has other cases of a definition. */
export function SimilarCases({ detail }: { detail: CaseDetail }) {
  const { number, state } = detail.case;
  const alike = useSimilarCases(number, Boolean(detail.procedure.compares) && state === "running").data ?? [];
  const [all, setAll] = useState(false);
  if (alike.length === 0) {
    return null;
  }
  return (
    <Alert
      type="warning"
      showIcon
      title={
        detail.filing.ui.counts ? "此人还有其他办件，请先核对" : "已有相同工作事项的申请，请先核对，避免社区重复承担"
      }
      description={
        <ul>
          {alike.slice(0, all ? alike.length : few).map((a) => (
            <li key={a.number}>
              {a.unit_name}{" "}
              {a.visible ? (
                <Link to={`/cases/${encodeURIComponent(a.number)}`}>{a.number}</Link>
              ) : (
                <span>{a.number}</span>
              )}{" "}
              <StateTag state={a.state} />
            </li>
          ))}
          {!all && alike.length > few && (
            <li>
              <Button type="link" size="small" onClick={() => setAll(true)}>
                另有 {alike.length - few} 件
              </Button>
            </li>
          )}
        </ul>
      }
    />
  );
}
