import { useQuery } from "@tanstack/react-query";
import { api, data, querySerializer } from "../../api/client";
import { keys } from "../../api/keys";
import type { CaseTotal } from "../../api/types";
import { formatYuan } from "../../lib/money";
import { type CaseFilter, describeDays, periodNames, periodTitles } from "./filter";

/** For a list of late cases, counts those that are late at the reader's units, as the leader's page does. */
function useOwnLate(filter: CaseFilter): number | undefined {
  const enabled = !filter.held_by && (filter.focus ? filter.focus === "late" : filter.card === "red");
  const query = { ...filter, focus: "late", held_by: "own", total: true, limit: 1 } as const;
  const { data: list } = useQuery({
    enabled,
    queryKey: keys.cases(query),
    queryFn: () => data(api.GET("/api/v1/cases", { params: { query }, querySerializer })),
  });
  return enabled ? list?.total?.cases : undefined;
}

/** The line below the list. It counts all the cases of the filter, also those that are not loaded yet. */
export function CaseTotals({ total, filter }: { total?: CaseTotal; filter: CaseFilter }) {
  const ownLate = useOwnLate(filter) ?? 0;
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
      {ownLate > 0 && ownLate < total.cases && (
        <span>
          本单位及下级超期 {ownLate} 件，{filter.focus ? "其他单位超期" : "其他"} {total.cases - ownLate} 件
        </span>
      )}
      <span className="muted only-wide">{counts.join("，")}</span>
      {total.fen !== undefined && (
        <span className="case-sum">
          <span className="muted">{caveats.join("，")}</span> 合计 <strong>{formatYuan(total.fen)}</strong>
        </span>
      )}
    </p>
  );
}
