import { Checkbox, Select, Tag } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import { useProcedures } from "../../api/procedures";
import { ExportButton } from "../../components/ExportButton";
import { cardOptions, SelectFilter, TextFilter, UnitFilter } from "../../components/Filters";
import { ListPage } from "../../components/ListPage";
import { caseStates } from "../../components/Tags";
import { useFilters } from "../../components/useFilters";
import { usePages } from "../../components/usePages";
import { useUnitName } from "../../components/useUnitName";
import { compact, oneOf } from "../../lib/filters";
import { BatchButton } from "../ops/BatchButton";
import { AlterationNote } from "./AlterationNote";
import { CaseCards } from "./CaseCards";
import { CaseTable } from "./CaseTable";
import { withOwnStep } from "./cells";
import { alterations, alterationTitles, focuses, focusTitles } from "./focus";
import { StageCounts } from "./StageCounts";
import { stateOptions } from "./stateOptions";
import { TickBar } from "./TickBar";
import { TickedLists } from "./TickedLists";
import { tickedAmong } from "./ticked";
import "./cases.css";

const cards = ["yellow", "red"] as const;
const heldBy = ["own", "departments"] as const;
const sorts = ["due", "started", "changed"] as const;

/** Lists the cases that the user may see, with filters that are kept in the URL. */
export function Component() {
  const [search, set] = useFilters();
  const filter = compact({
    kind: search.get("kind") ?? undefined,
    segment: search.get("segment") ?? undefined,
    state: oneOf(search.get("state"), caseStates),
    open: oneOf(search.get("open"), ["true", "false"] as const),
    card: oneOf(search.get("card"), cards),
    unit: search.get("unit") ?? undefined,
    area: search.get("area") ?? undefined,
    focus: oneOf(search.get("focus"), focuses),
    held_by: oneOf(search.get("held_by"), heldBy),
    altered: oneOf(search.get("altered"), alterations),
    altered_from: search.get("altered_from") ?? undefined,
    altered_to: search.get("altered_to") ?? undefined,
    text: search.get("text") ?? undefined,
    mine: search.get("mine") === "1",
    sort: oneOf(search.get("sort"), sorts),
  });
  const pages = usePages(keys.cases(filter), (after) =>
    data(api.GET("/api/v1/cases", { params: { query: { ...filter, ...compact({ after }), limit: 50 } } })),
  );
  const procedures = useProcedures();
  const card = procedures.data?.find((p) => p.kind === filter.kind);
  const lists = { notices: Boolean(card?.notice_list), payouts: Boolean(card?.payout_list) };
  const [ticked, setTicked] = useState<string[]>([]);
  const hasTicks = lists.notices || lists.payouts;
  const ticks = hasTicks ? { numbers: tickedAmong(pages.data ?? [], ticked), onChange: setTicked } : undefined;
  const unitName = useUnitName();
  // The counts by stage do not know these conditions.
  const narrowed = Boolean(filter.area || filter.focus || filter.held_by || filter.altered);
  const chosen = {
    area: filter.area && `${filter.held_by && filter.focus ? "承办" : "涉及"}：${unitName(filter.area)}`,
    held_by: filter.held_by && (filter.held_by === "own" ? "不含其他单位的待办" : "区级部门"),
    focus: filter.focus && `仅看：${focusTitles[filter.focus]}`,
    altered_from: filter.altered_from && `改动日期不早于：${filter.altered_from}`,
    altered_to: filter.altered_to && `改动日期不晚于：${filter.altered_to}`,
    segment: filter.segment && `当前阶段：${filter.segment}`,
  };
  const state = filter.state ?? (filter.open === "true" ? "open" : filter.open === "false" ? "closed" : undefined);

  return (
    <ListPage
      title="办件"
      hint="选择事项后，可查看各办件所处的阶段。"
      actions={
        <>
          <BatchButton filter={filter} />
          <ExportButton
            request={() =>
              api.GET("/api/v1/cases.xlsx", {
                params: { query: { ...filter, fields: true } },
                parseAs: "blob",
              })
            }
          />
        </>
      }
      above={
        filter.kind && !narrowed ? (
          <StageCounts
            kind={filter.kind}
            chosen={filter.segment}
            onChoose={(segment) => set({ segment, open: "true", state: undefined })}
          />
        ) : (
          <AlterationNote altered={filter.altered} />
        )
      }
      pages={pages}
      empty="事项发起后，本岗位可查看的办件将在此列出。"
      widen="多个关键字以空格分隔，须全部匹配。"
      filters={
        <>
          <TextFilter placeholder="编号、标题、单位、表单内容" />
          <Select
            aria-label="状态"
            allowClear
            placeholder="状态"
            value={state}
            onChange={(v?: string) =>
              set(
                v === "open" || v === "closed"
                  ? { open: String(v === "open"), state: undefined }
                  : { open: undefined, state: v },
              )
            }
            style={{ width: 112 }}
            popupMatchSelectWidth={260}
            optionRender={(o) => <span style={{ whiteSpace: "normal" }}>{o.label}</span>}
            options={[
              { value: "open", label: "未办结" },
              { value: "closed", label: "已结束" },
              ...stateOptions(procedures.data ?? [], filter.kind),
            ]}
          />
          <Select
            aria-label="事项"
            allowClear
            placeholder="事项"
            value={filter.kind}
            onChange={(kind?: string) => set({ kind, segment: undefined })}
            style={{ width: 140 }}
            options={procedures.data?.map((p) => ({ value: p.kind, label: p.name }))}
          />
          <SelectFilter
            name="card"
            label="红黄牌"
            placeholder="黄牌、红牌"
            width={112}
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
            style={{ minWidth: 112 }}
            options={alterations.map((value) => ({ value, label: alterationTitles[value] }))}
          />
          <UnitFilter label="发起单位" width={150} />
          <Select
            aria-label="排序"
            value={filter.sort ?? "due"}
            onChange={(sort) => set({ sort: sort === "due" ? undefined : sort })}
            style={{ width: 140 }}
            options={[
              { value: "due", label: "按到期时间排序" },
              { value: "changed", label: "按更新时间排序" },
              { value: "started", label: "按发起时间排序" },
            ]}
          />
          <Checkbox checked={filter.mine === true} onChange={(e) => set({ mine: e.target.checked ? "1" : undefined })}>
            仅看我发起的
          </Checkbox>
          {Object.entries(chosen).map(
            ([name, label]) =>
              label && (
                <Tag key={name} closable={{ "aria-label": `取消${label}` }} onClose={() => set({ [name]: undefined })}>
                  {label}
                </Tag>
              ),
          )}
        </>
      }
    >
      {(rows) => (
        <>
          {ticks && (
            <TickBar listed={rows.map((row) => row.number)} hasMore={pages.hasNextPage} ticks={ticks}>
              <TickedLists numbers={ticks.numbers} {...lists} />
            </TickBar>
          )}
          <div className="only-wide">
            <CaseTable rows={rows.map(withOwnStep)} ticks={ticks} />
          </div>
          <div className="only-narrow">
            <CaseCards rows={rows.map(withOwnStep)} ticks={ticks} />
          </div>
        </>
      )}
    </ListPage>
  );
}
