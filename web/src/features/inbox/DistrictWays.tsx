import type { NotifyChoice } from "../../api/types";
import { type ChoiceForm, districtWays } from "./choice";

/** Shows which notifications reach the user over which channels under the district's default settings. */
export function DistrictWays({ choice, form }: { choice: NotifyChoice; form: ChoiceForm }) {
  const groups = districtWays(choice, form);
  return (
    <div className="notify-more">
      {groups.map(({ ways, kinds }) => (
        <p key={ways}>
          <strong>{ways || "仅站内消息"}</strong>：
          <span className="muted">{groups.length === 1 ? "各类消息" : kinds.join("、")}</span>
        </p>
      ))}
      {groups.some(({ hasSms }) => hasSms) && <p className="muted">其他渠道未送达的待办，可能以短信补发。</p>}
    </div>
  );
}
