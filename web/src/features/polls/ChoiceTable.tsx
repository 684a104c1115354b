import type { Board } from "../../api/types";
import { ExportButton } from "../../components/ExportButton";
import { requestChoiceTable } from "./api";

/** Offers the table of households and their choices, which the organiser hands to the housing authority. */
export function ChoiceTable({ board: { poll, may } }: { board: Board }) {
  if (!may.table) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="choice-table-title">
      <h2 id="choice-table-title">表决明细表</h2>
      <p className="muted">列明各户的房号、姓名和表决意见，供报送主管部门，不得张贴或公开。每次导出均记入操作日志。</p>
      <div>
        <ExportButton request={() => requestChoiceTable(poll.number)} hint="导出各户的表决意见和汇总" />
      </div>
    </section>
  );
}
