import type { Board, RollReport } from "../../api/types";
import { DownloadLink } from "../../components/Downloads";
import { type CheckedFile, FileImport } from "../../components/FileImport";
import { type Import, ImportReport } from "../../components/ImportReport";
import { grouped, squareMetres } from "../../lib/votes";
import { checkRoll, importRoll, templateUrl, useObjections, usePollWrite } from "./api";

interface Props {
  board: Board;
  first: boolean;
}

/** Imports the list of eligible voters (the roll) of a poll, or a corrected version. */
export function RollImport({ board: { poll }, first }: Props) {
  const { counting } = poll.options;
  // Whether the roll must be displayed anew depends on the objections and their answers.
  const objections = useObjections(poll.number, "roll").data;
  return (
    <FileImport
      title={first ? "导入清册" : "更正清册（导入新版本）"}
      hint="可直接使用物业或登记机构的表格。确认导入前，系统不保存任何数据。"
      label="清册文件"
      tables={<DownloadLink href={templateUrl(counting)}>Excel 模板</DownloadLink>}
      adding={first ? undefined : "仅追加文件中的记录，不覆盖现有清册"}
      check={(...upload) => checkRoll(poll.number, ...upload)}
      basis={JSON.stringify(objections)}
    >
      {(brought) => <Report poll={poll} first={first} {...brought} />}
    </FileImport>
  );
}

function Report({ poll, first, ...brought }: CheckedFile<RollReport> & { poll: Board["poll"]; first: boolean }) {
  const store = usePollWrite(poll.number, (v: Import) => importRoll(poll.number, v));
  const { report } = brought;
  return (
    <ImportReport
      {...brought}
      first={first}
      unit="行"
      skipped="未导入的人员无法参加表决"
      example="例如：3-1-302 由监护人表决"
      store={store}
    >
      {report.rows > 0 && (
        <p>
          共 {grouped(report.rows)} 行，可用 <strong>{grouped(report.good)}</strong> 行，
          {report.kept > 0 && "连同现有清册"}合计 <strong>{grouped(report.voters)}</strong> 票
          {poll.options.counting === "owner" ? `，${squareMetres(report.total.area)} 平方米` : ""}
          {report.excluded.length > 0
            ? `；不计入表决：${report.excluded.slice(0, 8).join("、")}${report.excluded.length > 8 ? "等" : ""}`
            : ""}
          。
        </p>
      )}
      {report.restarts_display && (
        <p>
          <strong>导入后清册须重新公示，公示期重新计算。</strong>
          {report.restart_reason}
          公示期已满的，导入后请办理「重新公示更正后的清册」。重新公示影响已公告的表决时间的，表决相应推迟，时间另行公告。
        </p>
      )}
    </ImportReport>
  );
}
