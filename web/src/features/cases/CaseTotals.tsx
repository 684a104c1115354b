import type { CaseTotal } from "../../api/types";
import { formatYuan } from "../../lib/money";
import { type CaseFilter, describeDays, periodNames, periodTitles } from "./filter";

/** The line below the list. It counts all the cases of the filter, also those that are not loaded yet. */
export function CaseTotals({ total, filter }: { total?: CaseTotal; filter: CaseFilter }) {
  if (!total?.cases) {
    return null;
  }

  const periods = periodNames.flatMap((name) => {
    const days = describeDays(filter[`${name}_from`], filter[`${name}_to`]);
    return days ? [days + periodTitles[name]] : [];
  });
  const counts = [...periods, `在办 ${total.open} 件`, `已结束 ${total.cases - total.open} 件`];
  const caveats = [
    total.with_amount < total.cases && `${total.with_amount} 件有金额`,
    total.parts > 0 && `${total.parts} 件分包或资助项目不重复计入`,
  ].filter(Boolean);

  return (
    <p className="case-totals num" role="status">
      <strong title="本岗位可查看的办件">共 {total.cases} 件</strong>
      <span className="muted only-wide">{counts.join("，")}</span>
      {total.fen !== undefined && (
        <span className="case-sum">
          <span className="muted">{caveats.join("，")}</span> 合计 <strong>{formatYuan(total.fen)}</strong>
        </span>
      )}
    </p>
  );
}
