import { Checkbox, Select } from "antd";
import type { IncidentCounts, IncidentKind } from "../../api/types";
import { FilterTag, TextFilter, UnitFilter } from "../../components/Filters";
import type { IncidentFilter } from "./api";
import { incidentStates } from "./incidents";

type Set = (changes: Record<string, string | undefined>) => void;

interface ChipsProps {
  counts?: IncidentCounts;
  value?: IncidentKind;
  onChange: (kind: IncidentKind | undefined) => void;
}

/** Shows the number of incidents of each kind as a filter. A kind without any is hidden unless it is chosen. */
export function KindChips({ counts, value, onChange }: ChipsProps) {
  const shown = (counts?.kinds ?? []).filter((k) => k.count > 0 || k.kind === value);
  if (shown.length === 0) {
    return null;
  }
  return (
    <fieldset className="ops-chips" aria-label="按种类筛选">
      <button type="button" className="ops-chip" aria-pressed={!value} onClick={() => onChange(undefined)}>
        全部 <span className="num">{counts?.rows ?? 0}</span>
      </button>
      {shown.map(({ kind, title, rows }) => (
        <button
          key={kind}
          type="button"
          className="ops-chip"
          aria-pressed={value === kind}
          onClick={() => onChange(value === kind ? undefined : kind)}
        >
          {title} <span className="num">{rows}</span>
        </button>
      ))}
    </fieldset>
  );
}

export function OpsFilters({ filter, set }: { filter: IncidentFilter; set: Set }) {
  const other = filter.assignee && filter.assignee !== "me" ? filter.assignee : undefined;
  return (
    <search className="filters" aria-label="筛选卡点">
      <TextFilter placeholder="问题内容、单位、跟进人" width={212} />
      <Select
        aria-label="状态"
        value={filter.state ?? ""}
        onChange={(state: string) => set({ state: state || undefined })}
        style={{ width: 120 }}
        options={[
          { value: "", label: "未解决" },
          ...Object.entries(incidentStates).map(([value, [label]]) => ({ value, label })),
          { value: "all", label: "全部状态" },
        ]}
      />
      <UnitFilter label="所在单位" width={180} />
      <Checkbox
        checked={filter.assignee === "me"}
        onChange={(e) => set({ assignee: e.target.checked ? "me" : undefined })}
      >
        由我跟进
      </Checkbox>
      {other && <FilterTag name="assignee">跟进人：{other}</FilterTag>}
      {filter.case && <FilterTag name="case">办件 {filter.case}</FilterTag>}
    </search>
  );
}
