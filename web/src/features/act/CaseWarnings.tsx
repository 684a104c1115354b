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

/** Shows the doubts that the record has kept with earlier answers. */
export function AnswerWarnings({ detail }: { detail: CaseDetail }) {
  if (!detail.warnings?.length) {
    return null;
  }
  return (
    <Alert
      type="warning"
      showIcon
      title="前面的环节办理时系统提示过，请留意"
      description={
        <ul>
          {detail.warnings.map((w) => (
            <li key={w.task + w.message}>
              {w.title}：{w.message}
            </li>
          ))}
        </ul>
      }
    />
  );
}
