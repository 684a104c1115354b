import { Alert } from "antd";
import type { components } from "../api/schema";
import type { Question } from "../api/types";
import { grouped, squareMetres } from "../lib/votes";
import { DownloadLink } from "./Downloads";
import { PlainTable } from "./PlainTable";

type S = components["schemas"];

/** The part of an import's report that all imports share. */
export interface Summary {
  questions: Question[];
  assumed: Question[];
  grid: S["Grid"];
  subtotals?: S["Subtotals"];
  removals?: string[];
  doubt_rows: number;
  bad: S["BadLine"][];
  bad_rows: number;
  left: S["Excluded"][];
  left_rows: number;
  /** The list's report has each note as one text. */
  notes: (S["Note"] | string)[];
  /** An .xlsx file, in base64. */
  corrections?: string;
}

const xlsx = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/** Shows how a spreadsheet was understood: what was skipped or left out, and how many rows are marked. */
export function TableSummary({ name, of }: { name: string; of: Summary }) {
  const notes = of.notes.map((n) => (typeof n === "string" ? n : placeOf(n) + n.text));
  return (
    <>
      {of.removals && (
        <Alert
          type="warning"
          showIcon
          title="本次导入将移除大部分现有内容，请核对文件是否正确、完整"
          description={of.removals.map((text) => <div key={text}>{text}。</div>)}
        />
      )}
      {of.subtotals && of.subtotals.groups.length > 1 && <Subtotals {...of.subtotals} />}
      {notes.length > 0 && (
        <details open={notes.length <= 3}>
          <summary>文件读取说明（{notes.length}）</summary>
          <ul className="roll-notes">
            {notes.map((text) => (
              <li key={text}>{text}。</li>
            ))}
          </ul>
        </details>
      )}
      {of.left_rows > 0 && (
        <details>
          <summary>
            不导入的行（{of.left_rows}
            {of.left.length < of.left_rows && `，列出前 ${of.left.length} 行`}）
          </summary>
          <ul className="roll-notes">
            {of.left.map((l) => (
              <li key={`${l.sheet}:${l.row}:${l.name}`}>
                {placeOf(l)}
                {l.name}，{l.why}
              </li>
            ))}
          </ul>
        </details>
      )}
      {of.doubt_rows > 0 && (
        <Alert type="warning" showIcon title={`有 ${of.doubt_rows} 行待核对，已在表中标出；如不修改，将按原内容导入`} />
      )}
      {of.bad_rows > 0 && (
        <Alert
          type="warning"
          showIcon
          title={`有 ${of.bad_rows} 行无法导入`}
          description={
            <>
              请点击单元格修改，或取消勾选该行。
              {of.corrections && (
                <DownloadLink
                  download={`${name.replace(/(（待改）)?\.[^.]*$/, "")}（待改）.xlsx`}
                  href={`data:${xlsx};base64,${of.corrections}`}
                >
                  下载待修改表格
                </DownloadLink>
              )}
            </>
          }
        />
      )}
    </>
  );
}

/** Lists what will count in each group. Sorted by name, a group that is not named like the others comes first or last. */
function Subtotals({ by, unit, groups }: S["Subtotals"]) {
  const sorted = [...groups].sort((a, b) => a.name.localeCompare(b.name, "zh", { numeric: true }));
  const average = groups.reduce((sum, g) => sum + g.count, 0) / groups.length;
  const isSmall = (count: number) => 4 * count <= average;
  return (
    <details open={groups.length <= 60 || groups.some((g) => isSmall(g.count))}>
      <summary>
        按{by}合计（{groups.length}），请核对归类是否有误
      </summary>
      <ul className="import-subtotals">
        {sorted.map(({ name, count, area }) => (
          <li key={name}>
            <strong>{name || `未填写${by}`}</strong>：{grouped(count)} {unit}
            {area ? `，${squareMetres(area)} m²` : ""}
            {isSmall(count) && <strong className="import-count">（数量偏少，请核对）</strong>}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Where in the file something stands. */
function placeOf({ sheet, row }: { sheet?: string; row?: number }): string {
  const place = (sheet ? `工作表“${sheet}”` : "") + (row ? `第 ${row} 行` : "");
  return place && `${place}：`;
}

/** Lists the invalid cells of a spreadsheet with their position and the reason. */
export function BadCells({ caption, cells }: { caption: string; cells: Summary["bad"] }) {
  return (
    <div className="table-scroll">
      <PlainTable caption={caption} titles={["行", "字段", "填写内容", "原因"]}>
        {cells.map((b) => (
          <tr key={`${b.sheet}:${b.row}:${b.column}:${b.why}`}>
            <th scope="row" className="num">
              {b.sheet ? `${b.sheet} · ${b.row}` : b.row}
            </th>
            <td>{b.column}</td>
            <td className="bad-value">{b.value || "（空）"}</td>
            <td>{b.why}</td>
          </tr>
        ))}
      </PlainTable>
    </div>
  );
}
