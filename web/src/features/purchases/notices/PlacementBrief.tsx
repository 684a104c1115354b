import { Alert } from "antd";
import type { SlotProps } from "../../../app/feature";
import { usePlacements } from "./api";
import { lacksPlacement } from "./kinds";
import { NoAddressAlert } from "./NoAddressAlert";
import "./placements.css";

/**
 * Reminds the user, beside a task, that purchase notices must also appear on the official procurement platform (their
 * placement). It warns of late placements in every task, and of missing ones when the case is archived.
 */
export default function PlacementBrief({ detail, stage, answer }: SlotProps["answerBrief"]) {
  const { data } = usePlacements(detail.case.number);
  const short = data?.notices.filter((n) => n.short) ?? [];
  const invites = answer === "publish" && stage === "start"; // later notices are left to the case's own to-do
  const publishes = invites && detail.filing.form.channel !== "below_limit";
  const lacksAddress = invites && data?.no_address;
  const unplaced = stage === "archive" ? (data?.notices.filter(lacksPlacement) ?? []) : [];
  if (!publishes && !lacksAddress && short.length + unplaced.length === 0 && stage !== "contract_notice") {
    return null;
  }
  return (
    <div className="placement-alerts">
      {short.map((n) => (
        <Alert key={n.id} type="warning" showIcon title={`${n.label}延迟发布`} description={n.late} />
      ))}
      {unplaced.length > 0 && (
        <Alert
          type="warning"
          showIcon
          title="请确认以下公告已在指定媒体发布，并在「文件 › 对外发布」中登记后归档。"
          description={unplaced.map((n) => n.label).join("；")}
        />
      )}
      {lacksAddress && <NoAddressAlert />}
      {publishes && (
        <Alert
          type="info"
          showIcon
          title="本系统的网页不能代替财政部门指定的媒体。请于当日在「文件 › 对外发布」中复制公告，发布至指定媒体后登记网址。"
        />
      )}
      {stage === "contract_notice" && (
        <Alert
          type="warning"
          showIcon
          title="请上传已删除国家秘密、商业秘密内容的合同文本。此处上传的文件可供公众下载。"
        />
      )}
    </div>
  );
}
