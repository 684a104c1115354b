import { Segmented } from "antd";
import type { DueBoard } from "../../api/types";
import { ExportButton } from "../../components/ExportButton";
import { UnitFilter } from "../../components/Filters";
import { EmptyState, Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { PrintButton } from "../../components/PrintButton";
import { useFilters } from "../../components/useFilters";
import { compact, oneOf } from "../../lib/filters";
import { type BoardFilter, requestWorkbook, useBoard } from "./api";
import { formatBoard } from "./board";
import { CellDrawer } from "./CellDrawer";
import { Grid } from "./Grid";
import "./deadlines.css";

const spans = ["7", "14", "30"] as const;

/** The deadline board, which shows how many tasks of each unit fall due on each of the coming days. */
export function Component() {
  const [search, set] = useFilters();
  const days = oneOf(search.get("days"), spans) ?? "14";
  const filter: BoardFilter = { days: Number(days), ...compact({ unit: search.get("unit") ?? undefined }) };
  const board = useBoard(filter);
  const column = search.get("column");
  const holder = search.get("holder") ?? undefined;
  return (
    <div className="page">
      <PageHead title="期限看板" help="各单位待办的到期日期。点击数字可查看明细。">
        <PrintButton />
        <ExportButton request={() => requestWorkbook(filter)} />
      </PageHead>
      <search className="filters" aria-label="筛选期限">
        <Segmented
          aria-label="显示天数"
          value={days}
          onChange={(n) => set({ days: n === "14" ? undefined : n })}
          options={spans.map((n) => ({ value: n, label: `${n} 天` }))}
        />
        <UnitFilter label="单位（含下级）" placeholder="全部单位" />
      </search>
      <Loaded query={board} rows={8}>
        {(b) => (
          <Board
            of={b}
            open={(cell) => set({ column: cell.column, holder: cell.holder })}
            clear={() => set({ unit: undefined })}
          />
        )}
      </Loaded>
      {column && (
        <CellDrawer
          filter={filter}
          cell={{ column, holder }}
          name={board.data?.units.find((u) => u.unit === holder)?.name ?? ""}
          onClose={() => set({ column: undefined, holder: undefined })}
        />
      )}
    </div>
  );
}

interface BoardProps {
  of: DueBoard;
  open: (cell: { column: string; holder?: string }) => void;
  clear: () => void;
}

function Board({ of: b, open, clear }: BoardProps) {
  return (
    <>
      <p className="sentence-large" role="status">
        统计范围：{b.scope}。{formatBoard(b)}
      </p>
      {b.units.length === 0 ? (
        <div className="panel">
          <EmptyState
            title="暂无待办"
            hint="可选择其他单位。"
            action={
              <button type="button" className="link-button" onClick={clear}>
                查看全部单位
              </button>
            }
          />
        </div>
      ) : (
        <Grid board={b} open={open} />
      )}
    </>
  );
}
