import { FilterOutlined } from "@ant-design/icons";
import { Button, Checkbox, Select, Tag } from "antd";
import { useState } from "react";
import { useProcedures } from "../../api/procedures";
import { cardOptions, SelectFilter, TextFilter, UnitFilter } from "../../components/Filters";
import { useFilters } from "../../components/useFilters";
import { useIsNarrow } from "../../components/useIsNarrow";
import { useUnitName } from "../../components/useUnitName";
import { type CaseFilter, listConditions } from "./filter";
import { alterations, alterationTitles } from "./focus";
import { PeriodFilter } from "./PeriodFilter";
import { stateOptions } from "./stateOptions";

const sortOptions = [
  { value: "due", label: "按到期时间排序" },
  { value: "started", label: "按发起时间排序" },
  { value: "changed", label: "按更新时间排序" },
  { value: "amount", label: "按金额排序" },
];

/** The filters of the list of cases. The rare ones fold away, and on a phone all but the search. */
export function CaseFilters({ filter }: { filter: CaseFilter }) {
  const isNarrow = useIsNarrow();
  const [isOpen, setOpen] = useState(false);
  const common = (
    <>
      <KindFilter filter={filter} />
      <PeriodFilter filter={filter} />
    </>
  );

  return (
    <>
      <div className="case-search">
        <TextFilter placeholder="标题、编号、内容" width="100%" />
      </div>
      {!isNarrow && common}
      <Button icon={<FilterOutlined aria-hidden />} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        筛选
      </Button>
      {isOpen && (
        <div className="case-more-filters">
          {isNarrow && common}
          <RareFilters filter={filter} />
        </div>
      )}
      <Conditions filter={filter} isNarrow={isNarrow} />
    </>
  );
}

const kindsOf = (filter: CaseFilter) => filter.kinds ?? (filter.kind ? [filter.kind] : []);

function KindFilter({ filter }: { filter: CaseFilter }) {
  const [, set] = useFilters();
  return (
    <Select<string[]>
      aria-label="事项"
      className="case-kinds"
      mode="multiple"
      allowClear
      maxTagCount={1}
      maxTagTextLength={7}
      showSearch={{ optionFilterProp: "label" }}
      placeholder="全部事项"
      value={kindsOf(filter)}
      onChange={(kinds) => set({ kind: kinds.join(","), segment: undefined })}
      options={useProcedures().data?.map((p) => ({ value: p.kind, label: p.name }))}
    />
  );
}

function RareFilters({ filter }: { filter: CaseFilter }) {
  const [, set] = useFilters();
  const procedures = useProcedures().data ?? [];
  const chooseState = (state?: string) =>
    set(state === "true" || state === "false" ? { open: state, state: undefined } : { open: undefined, state });

  return (
    <>
      <Select
        aria-label="状态"
        allowClear
        placeholder="状态"
        value={filter.state ?? filter.open}
        onChange={chooseState}
        style={{ width: 140 }}
        popupMatchSelectWidth={260}
        optionRender={(o) => <span style={{ whiteSpace: "normal" }}>{o.label}</span>}
        options={[
          { value: "true", label: "未办结" },
          { value: "false", label: "已结束" },
          ...stateOptions(procedures, filter.kind),
        ]}
      />
      <SelectFilter
        name="card"
        label="红黄牌"
        placeholder="黄牌、红牌"
        width={140}
        value={filter.card}
        options={cardOptions}
      />
      <Select
        aria-label="事后改动"
        allowClear
        placeholder="事后改动"
        value={filter.altered}
        onChange={(altered?: string) =>
          set(altered ? { altered } : { altered, altered_from: undefined, altered_to: undefined })
        }
        popupMatchSelectWidth={false}
        style={{ width: 140 }}
        options={alterations.map((value) => ({ value, label: alterationTitles[value] }))}
      />
      <UnitFilter label="发起单位" width={140} />
      <SelectFilter
        name="sort"
        label="排序"
        width={140}
        allowClear={false}
        value={filter.sort ?? "due"}
        options={sortOptions}
      />
      <Checkbox checked={filter.mine === true} onChange={(e) => set({ mine: e.target.checked ? "1" : undefined })}>
        仅看我发起的
      </Checkbox>
    </>
  );
}

/** A tag for each condition that the bar does not show, so that no filter works unseen. */
function Conditions({ filter, isNarrow }: { filter: CaseFilter; isNarrow: boolean }) {
  const [, set] = useFilters();
  const procedures = useProcedures().data ?? [];
  const all = listConditions(filter, {
    unit: useUnitName(),
    state: stateOptions(procedures, filter.kind).find((o) => o.value === filter.state)?.label,
    altered: filter.altered && alterationTitles[filter.altered],
  });

  const kinds = kindsOf(filter).map((kind) => procedures.find((p) => p.kind === kind)?.name ?? kind);
  if (isNarrow && kinds.length > 0) {
    all.unshift({ label: kinds.join("、"), names: ["kind", "segment"] });
  }

  const periods = all.filter((c) => /^(started|closed|due)_from$/.test(c.names[0] ?? ""));
  const shown = !isNarrow && periods.length === 1 ? all.filter((c) => c !== periods[0]) : all;
  if (shown.length === 0) {
    return null;
  }

  return (
    <div className="case-conditions">
      {shown.map(({ label, names }) => (
        <Tag
          key={label}
          closable={{ "aria-label": `取消${label}` }}
          onClose={() => set(Object.fromEntries(names.map((name) => [name, undefined])))}
        >
          {label}
        </Tag>
      ))}
    </div>
  );
}
