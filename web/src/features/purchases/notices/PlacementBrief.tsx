import { Alert } from "antd";
import type { SlotProps } from "../../../app/feature";
import { usePlacements } from "./api";
import { NoAddressAlert } from "./NoAddressAlert";
import "./placements.css";

/** Tells whoever answers a task of late placements, and whoever publishes a notice of the designated medium. */
export default function PlacementBrief({ detail, stage, answer }: SlotProps["answerBrief"]) {
  const { data } = usePlacements(detail.case.number);
  const short = data?.notices.filter((n) => n.short) ?? [];
  const publishes = answer === "publish" && detail.filing.form.channel !== "below_limit";
  const lacksAddress = data?.no_address && answer === "publish" && (stage === "start" || stage === "contract_notice");
  if (!publishes && !lacksAddress && short.length === 0) {
    return null;
  }
  return (
    <div className="placement-alerts">
      {short.map((n) => (
        <Alert key={n.id} type="warning" showIcon title={`${n.label}发布晚了`} description={n.late} />
      ))}
      {lacksAddress && <NoAddressAlert />}
      {publishes && (
        <Alert
          type="info"
          showIcon
          title="本系统的网页不能代替财政部门指定的媒体。请当天在「文件 › 对外发布」里复制、发布到那里，再登记网址。"
        />
      )}
      {stage === "contract_notice" && (
        <Alert
          type="warning"
          showIcon
          title="请附上删去国家秘密、商业秘密以后的合同文本。这里附的文件任何人都能下载。"
        />
      )}
    </div>
  );
}
