import type { NotifyChoice } from "../../api/types";
import { type ChoiceForm, districtWays } from "./choice";

/** Shows which notifications reach the user over which channels under the district's default settings. */
export function DistrictWays({ choice, form }: { choice: NotifyChoice; form: ChoiceForm }) {
  const groups = districtWays(choice, form);
  return (
    <div className="notify-more">
      {groups.map(({ ways, kinds }) => (
        <p key={ways}>
          <strong>{ways || "只有站内消息"}</strong>：
          <span className="muted">{groups.length === 1 ? "各种消息" : kinds.join("、")}</span>
        </p>
      ))}
      {groups.some(({ hasSms }) => hasSms) && (
        <p className="muted">别的渠道没有送到的待办，可能补发短信。</p>
      )}
    </div>
  );
}
