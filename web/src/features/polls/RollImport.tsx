import type { Board, RollReport } from "../../api/types";
import { DownloadLink } from "../../components/Downloads";
import { type CheckedFile, FileImport } from "../../components/FileImport";
import { type Import, ImportReport } from "../../components/ImportReport";
import { grouped, squareMetres } from "../../lib/votes";
import { checkRoll, importRoll, templateUrl, usePollWrite } from "./api";

interface Props {
  board: Board;
  first: boolean;
}

/** Imports the list of eligible voters (the roll) of a poll, or a corrected version. */
export function RollImport({ board: { poll }, first }: Props) {
  const { counting } = poll.options;
  return (
    <FileImport
      title={first ? "导入清册" : "更正清册（导入新的一版）"}
      hint="可以直接用物业或者登记处的表。您确认以前什么都不保存。"
      label="清册文件"
      tables={<DownloadLink href={templateUrl(counting)}>Excel 模板</DownloadLink>}
      adding={first ? undefined : "文件里只有要补充的行，现有清册不变"}
      check={(...upload) => checkRoll(poll.number, ...upload)}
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
      skipped="略过的人不能表决"
      example="例如：3-1-302 由监护人表决"
      store={store}
    >
      {report.rows > 0 && (
        <p>
          共 {grouped(report.rows)} 行，可用 <strong>{grouped(report.good)}</strong> 行，
          {report.kept > 0 && "连同现有的"}合计 <strong>{grouped(report.voters)}</strong> 票
          {poll.options.counting === "owner" ? `，${squareMetres(report.total.area)} 平方米` : ""}
          {report.excluded.length > 0
            ? `；不计：${report.excluded.slice(0, 8).join("、")}${report.excluded.length > 8 ? "等" : ""}`
            : ""}
          。
        </p>
      )}
      {report.restarts_display && (
        <p>
          <strong>导入后清册须重新公示，公示期重新计算。</strong>
        </p>
      )}
    </ImportReport>
  );
}
