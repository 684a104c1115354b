import { Alert } from "antd";
import type { CaseDetail } from "../../api/types";

/** Shows a reviewer the warnings on an application. A case that has published a notice or is being carried out is past its review. */
export function CaseWarnings({ detail }: { detail: CaseDetail }) {
  const warnings = detail.filing.warnings ?? [];
  if (warnings.length === 0 || detail.case.state !== "running" || detail.notices.length > 0) {
    return null;
  }
  return (
    <Alert
      type="warning"
      showIcon
      title="系统提示，请留意"
      description={
        <ul>
          {warnings.map((w) => (
            <li key={w.code + w.message}>{w.message}</li>
          ))}
        </ul>
      }
    />
  );
}
