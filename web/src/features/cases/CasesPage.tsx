import { useState } from "react";
import { api, data, querySerializer } from "../../api/client";
import { keys } from "../../api/keys";
import { useProcedures } from "../../api/procedures";
import { ExportButton } from "../../components/ExportButton";
import { ListPage } from "../../components/ListPage";
import { useFilters } from "../../components/useFilters";
import { usePages } from "../../components/usePages";
import { compact } from "../../lib/filters";
import { BatchButton } from "../ops/BatchButton";
import { AlterationNote } from "./AlterationNote";
import { CaseFilters } from "./CaseFilters";
import { CaseTable } from "./CaseTable";
import { CaseTotals } from "./CaseTotals";
import { withOwnStep } from "./cells";
import { readFilter } from "./filter";
import { StageCounts } from "./StageCounts";
import { TickBar } from "./TickBar";
import { TickedLists } from "./TickedLists";
import { tickedAmong } from "./ticked";
import "./cases.css";

/** The parameters with which the counts by stage still describe the list. */
const ofStageCounts = ["kind", "segment", "open", "sort"];

/** Lists the cases that the user may see, with filters that are kept in the URL. */
export function Component() {
  const [search, set] = useFilters();
  const filter = readFilter(search);
  const pages = usePages(keys.cases(filter), (after) =>
    data(
      api.GET("/api/v1/cases", {
        params: { query: { ...filter, ...compact({ after }), total: true, limit: 50 } },
        querySerializer,
      }),
    ),
  );

  const card = useProcedures().data?.find((p) => p.kind === filter.kind);
  const lists = { notices: Boolean(card?.notice_list), payouts: Boolean(card?.payout_list) };
  const [ticked, setTicked] = useState<string[]>([]);
  const hasTicks = lists.notices || lists.payouts;
  const ticks = hasTicks ? { numbers: tickedAmong(pages.data ?? [], ticked), onChange: setTicked } : undefined;

  return (
    <ListPage
      title="办件"
      actions={
        <>
          <BatchButton filter={filter} />
          <ExportButton
            request={() =>
              api.GET("/api/v1/cases.xlsx", {
                params: { query: { ...filter, fields: true } },
                querySerializer,
                parseAs: "blob",
              })
            }
          />
        </>
      }
      above={
        filter.kind && Object.keys(filter).every((name) => ofStageCounts.includes(name)) ? (
          <StageCounts
            kind={filter.kind}
            chosen={filter.segment}
            onChoose={(segment) => set({ segment, open: "true" })}
          />
        ) : (
          <AlterationNote altered={filter.altered} />
        )
      }
      pages={pages}
      empty="事项发起后，本岗位可查看的办件将在此列出。"
      widen="多个关键字以空格分隔，须全部匹配。"
      filters={<CaseFilters filter={filter} />}
      footer={<CaseTotals total={pages.first?.total} filter={filter} />}
    >
      {(rows) => (
        <>
          {ticks && (
            <TickBar listed={rows.map((row) => row.number)} hasMore={pages.hasNextPage} ticks={ticks}>
              <TickedLists numbers={ticks.numbers} {...lists} />
            </TickBar>
          )}
          <CaseTable rows={rows.map(withOwnStep)} sort={filter.sort} ticks={ticks} />
        </>
      )}
    </ListPage>
  );
}
