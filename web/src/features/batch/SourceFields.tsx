import { Segmented, Select } from "antd";
import { useProcedure, useProcedures } from "../../api/procedures";
import { cardOptions, FilterTag, SelectFilter, TextFilter, UnitFilter } from "../../components/Filters";
import { useIncidentCounts } from "../ops/api";
import { incidentStates } from "../ops/incidents";

interface Props {
  search: URLSearchParams;
  set: (changes: Record<string, string | undefined>) => void;
}

const fields = ["kind", "state", "card", "unit", "stage", "text", "assignee", "case", "id"];

/** The filters that choose the cases of a batch. They are kept in the URL, like those of the list that led here. */
export function SourceFields({ search, set }: Props) {
  const incidents = search.get("from") === "incidents";
  return (
    <div className="stack">
      <Segmented
        className="batch-from"
        aria-label="选定方式"
        value={incidents ? "incidents" : "cases"}
        onChange={(from: string) => set({ ...Object.fromEntries(fields.map((f) => [f, undefined])), from })}
        options={[
          { value: "cases", label: "按办件" },
          { value: "incidents", label: "按卡点" },
        ]}
      />
      <search className="filters" aria-label="选定范围">
        {incidents ? <IncidentFields search={search} set={set} /> : <CaseFields search={search} set={set} />}
        <UnitFilter label={incidents ? "所在单位" : "发起单位"} width={170} />
        <TextFilter
          label="按关键字筛选"
          placeholder={incidents ? "问题内容、单位、跟进人" : "编号、标题、人员、单位"}
          width={212}
        />
      </search>
    </div>
  );
}

function CaseFields({ search, set }: Props) {
  const kind = search.get("kind") ?? undefined;
  const procedures = useProcedures();
  const procedure = useProcedure(kind ?? "", Boolean(kind));
  return (
    <>
      <Select
        aria-label="事项"
        allowClear
        placeholder="事项"
        value={kind}
        onChange={(value?: string) => set({ kind: value, stage: undefined })}
        style={{ width: 150 }}
        options={procedures.data?.map((p) => ({ value: p.kind, label: p.name }))}
      />
      {kind && (
        <SelectFilter
          name="stage"
          label="环节"
          placeholder="所在环节"
          width={150}
          loading={procedure.isFetching}
          options={procedure.data?.stages.map((s) => ({ value: s.name, label: s.title }))}
        />
      )}
      <SelectFilter
        name="state"
        label="状态"
        placeholder="办理中、执行中"
        width={150}
        options={[
          { value: "running", label: "办理中" },
          { value: "executing", label: "执行中" },
        ]}
      />
      <SelectFilter name="card" label="红黄牌" placeholder="黄牌、红牌" width={120} options={cardOptions} />
    </>
  );
}

function IncidentFields({ search, set }: Props) {
  const assignee = search.get("assignee");
  const kinds = useIncidentCounts();
  return (
    <>
      <Select
        aria-label="种类"
        placeholder="选择种类"
        value={search.get("kind") ?? undefined}
        onChange={(kind?: string) => set({ kind, id: undefined, stage: undefined })}
        style={{ width: 170 }}
        loading={kinds.isPending}
        options={kinds.data?.kinds.map((k) => ({ value: k.kind, label: k.title }))}
      />
      <SelectFilter
        name="state"
        label="状态"
        placeholder="未解决"
        width={120}
        options={(["open", "acknowledged", "assigned"] as const).map((s) => ({
          value: s,
          label: incidentStates[s][0],
        }))}
      />
      {assignee && <FilterTag name="assignee">跟进人：{assignee === "me" ? "我" : ` ${assignee}`}</FilterTag>}
      {search.get("case") && <FilterTag name="case">办件 {search.get("case")}</FilterTag>}
      {search.get("stage") && <FilterTag name="stage">仅限所选环节</FilterTag>}
      {search.get("id") && <FilterTag name="id">仅限该卡点</FilterTag>}
    </>
  );
}
