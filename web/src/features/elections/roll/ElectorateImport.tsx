import type { ElectorateReport } from "../../../api/types";
import { DownloadLink } from "../../../components/Downloads";
import { type CheckedFile, FileImport } from "../../../components/FileImport";
import { type Import, ImportReport } from "../../../components/ImportReport";
import { withBase } from "../../../lib/base";
import { grouped } from "../../../lib/votes";
import { checkElectorate, importElectorate, useRollWrite } from "./api";

/** Imports the electoral roll, or a corrected version. */
export function ElectorateImport({ number, first }: { number: string; first: boolean }) {
  return (
    <FileImport
      title={first ? "导入选民名单" : "重新导入整份名单"}
      hint="可直接使用户籍表或登记表。确认导入前不会保存任何数据。"
      label="选民名单文件"
      tables={<DownloadLink href={withBase("/api/v1/elections/roll-template?format=xlsx")}>Excel 模板</DownloadLink>}
      adding={first ? undefined : "文件仅含需补充的人员，现有名单不变"}
      check={(...upload) => checkElectorate(number, ...upload)}
    >
      {(brought) => <Report number={number} first={first} {...brought} />}
    </FileImport>
  );
}

function Report({ number, first, ...brought }: CheckedFile<ElectorateReport> & { number: string; first: boolean }) {
  const store = useRollWrite(number, (v: Import) => importElectorate(number, v));
  const { report } = brought;
  return (
    <ImportReport {...brought} first={first} unit="人" skipped="跳过的人员无法投票" store={store}>
      {report.rows > 0 && (
        <p>
          共 {grouped(report.rows)} 行，可以列入 <strong>{grouped(report.good)}</strong> 人
          {report.groups.length > 1 ? `，分 ${report.groups.length} 个小组` : ""}
          {report.left_rows > 0 ? `；不列入 ${report.left_rows} 人` : ""}。
        </p>
      )}
      <People
        title="以下人员同时列入其他社区的名单，请核对其参选社区"
        of={report.twice.map((t) => ({ key: `${t.no}:${t.community}`, text: `${t.name}，同时登记于${t.community}` }))}
      />
    </ImportReport>
  );
}

/** People with a remark each; a long list is folded. */
function People({ title, of }: { title: string; of: { key: string; text: string }[] }) {
  if (of.length === 0) {
    return null;
  }
  return (
    <details open={of.length <= 10}>
      <summary>
        {title}（{of.length}）
      </summary>
      <ul className="roll-notes">
        {of.map((p) => (
          <li key={p.key}>{p.text}</li>
        ))}
      </ul>
    </details>
  );
}
