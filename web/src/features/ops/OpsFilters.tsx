import { Segmented } from "antd";
import type { Monitor } from "../../api/types";
import { FilterTag, SelectFilter, TextFilter, UnitFilter } from "../../components/Filters";
import { useFilters } from "../../components/useFilters";
import { useMe } from "../../app/session";
import { countCases, filterOf, rowsOfTab, type Tab, tabOf, tabs } from "./rows";

/** The tabs of the table with their counts, and its filters. All are kept in the URL. */
export function OpsFilters({ table }: { table: Monitor }) {
  const [search, set] = useFilters();
  const me = useMe().user.id;
  const filter = filterOf(search);
  const reasons = table.reasons.map(({ reason, title }) => ({ value: reason, label: title }));
  // A link may name a kind, which has several reasons or none just now.
  const isListed = !filter.kind || reasons.some((r) => r.value === filter.kind);
  return (
    <search className="filters ops-filters" aria-label="筛选卡点">
      <Segmented<Tab>
        aria-label="范围"
        value={tabOf(search)}
        onChange={(tab) => set({ late: undefined, state: undefined, assignee: undefined, ...tabs[tab].query })}
        options={(Object.keys(tabs) as Tab[]).map((tab) => ({
          value: tab,
          label: `${tabs[tab].label} ${countCases(rowsOfTab(table.rows, tab, me))}`,
        }))}
      />
      {filter.state && <FilterTag name="state">{filter.state === "all" ? "含已解决" : "已解决"}</FilterTag>}
      {filter.case && <FilterTag name="case">办件 {filter.case}</FilterTag>}
      {filter.pile && !table.piles.some((p) => p.key === filter.pile) && <FilterTag name="pile">指定环节</FilterTag>}
      <TextFilter placeholder="办件、环节" width={180} />
      <UnitFilter label="承办单位" placeholder="全部单位" width={140} />
      <SelectFilter
        name="kind"
        label="原因"
        placeholder="全部原因"
        width={140}
        options={isListed ? reasons : [{ value: filter.kind, label: "指定种类" }, ...reasons]}
      />
    </search>
  );
}
