import { Checkbox, Pagination, Select, Tabs } from "antd";
import { type KeyboardEvent, useState } from "react";
import type { components } from "../api/schema";
import type { Question } from "../api/types";
import { unusedColumns, withColumnsLast } from "./columnOrder";
import { ImportRow, notImported } from "./ImportRow";
import type { Answers } from "./Questions";
import "./import.css";

type Grid = components["schemas"]["Grid"];
type Sheet = Grid["sheets"][number];

interface Props {
  grid: Grid;
  assumed: Question[];
  answers: Answers;
  /** Changes an answer, or without a value takes it back. */
  onAnswer: (id: string, value?: string) => void;
}

const pageSize = 50;
/** A longer table opens at its marked rows if it has errors, or marks that would be out of sight. */
const firstScreen = 10;

const isMarked = (row: Sheet["rows"][number]) => row.state === "bad" || row.state === "doubt";
const hasErrors = (sheet: Sheet) => sheet.rows.some((row) => row.state === "bad");

/** Shows an uploaded file as it will be imported. The user changes what its columns mean, corrects cells and leaves rows out. */
export function ImportGrid({ grid, assumed, answers, onAnswer }: Props) {
  const faulty = grid.sheets.find(hasErrors);
  const [chosen, setChosen] = useState(faulty?.id);
  const [onlyMarked, setOnlyMarked] = useState(
    faulty ? faulty.total > firstScreen : Boolean(grid.sheets[0]?.rows.slice(firstScreen).some(isMarked)),
  );
  const [page, setPage] = useState(1);
  // The order is that of the first reading, so that a column does not jump when its meaning is changed.
  const [unused] = useState(() => unusedColumns(grid));
  const sheets = grid.sheets.map((s) => withColumnsLast(s, unused));
  const sheet = sheets.find((s) => s.id === chosen) ?? sheets[0];
  if (!sheet) {
    return null;
  }
  // A row stays in view after its correction.
  const changed = new Set(Object.keys(answers).map((id) => id.split(":", 3).join(":")));
  const isChanged = (row: Sheet["rows"][number]) => changed.has(row.id) || row.questions?.some((id) => id in answers);
  const rows = onlyMarked ? sheet.rows.filter((row) => isMarked(row) || isChanged(row)) : sheet.rows;
  const current = Math.min(page, Math.max(Math.ceil(rows.length / pageSize), 1));
  const marked = sheet.rows.filter(isMarked).length;
  const several = grid.sheets.length > 1;
  const meanings = [
    { value: notImported, label: "不导入" },
    ...grid.meanings.map((value) => ({ value, label: value })),
  ];
  return (
    <section className="import-grid" aria-label="导入预览">
      <div className="import-grid-bar">
        {several ? (
          <Tabs
            activeKey={sheet.id}
            onChange={(id) => {
              setChosen(id);
              setPage(1);
            }}
            items={grid.sheets.map((s, n) => ({
              key: s.id,
              label: <SheetName sheet={s} fallback={`表 ${n + 1}`} out={answers[s.id] === notImported} />,
            }))}
          />
        ) : (
          <p>
            <strong>{sheet.title}</strong> <span className="muted">{sheet.total} 行</span>
          </p>
        )}
        {several && (
          <Checkbox
            checked={answers[sheet.id] !== notImported}
            onChange={(e) => onAnswer(sheet.id, e.target.checked ? undefined : notImported)}
          >
            导入本表
          </Checkbox>
        )}
        {(marked > 0 || onlyMarked) && (
          <Checkbox checked={onlyMarked} onChange={(e) => setOnlyMarked(e.target.checked)}>
            仅显示待核对行 <span className="import-count">{marked} 行</span>
          </Checkbox>
        )}
      </div>
      <div className="import-grid-scroll">
        <table onKeyDown={moveFocus}>
          <thead>
            <tr>
              <th scope="col">
                表头
                <span className="import-as">导入为</span>
              </th>
              {sheet.columns.map(({ id, key, head, meaning }) => (
                <th key={key} scope="col">
                  {head}
                  {id ? (
                    <Select
                      aria-label={`“${head}”导入为`}
                      className={meaning === notImported ? "import-unused" : undefined}
                      size="small"
                      popupMatchSelectWidth={false}
                      value={meaning}
                      options={meanings}
                      onChange={(value) => onAnswer(id, value)}
                    />
                  ) : (
                    <span className="import-as">文件中无此列，可补填</span>
                  )}
                </th>
              ))}
              <th scope="col" className="import-result">
                {grid.result_head}
              </th>
            </tr>
          </thead>
          <tbody>
            {rows.slice((current - 1) * pageSize, current * pageSize).map((row, n) => (
              <ImportRow
                key={row.id}
                row={row}
                sheet={sheet}
                first={n === 0}
                questions={assumed.filter((q) => row.questions?.includes(q.id))}
                answers={answers}
                onAnswer={onAnswer}
              />
            ))}
          </tbody>
        </table>
      </div>
      {(rows.length > pageSize || sheet.rows.length < sheet.total) && (
        <div className="import-grid-bar">
          <p className="muted">
            {sheet.rows.length < sheet.total &&
              `共 ${sheet.total} 行，此处仅列出其中 ${sheet.rows.length} 行（开头部分和待核对行）。`}
          </p>
          <Pagination
            simple
            size="small"
            current={current}
            pageSize={pageSize}
            total={rows.length}
            showSizeChanger={false}
            onChange={setPage}
          />
        </div>
      )}
    </section>
  );
}

function SheetName({ sheet, fallback, out }: { sheet: Sheet; fallback: string; out: boolean }) {
  const marked = sheet.rows.filter(isMarked).length;
  return (
    <>
      {sheet.name || fallback} <span className="muted">{out ? "不导入" : `${sheet.total} 行`}</span>{" "}
      {marked > 0 && <span className="import-count">{marked} 行待核对</span>}
    </>
  );
}

const steps: Record<string, [rows: number, cells: number]> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

/** Moves between the cells with the arrow keys. The tab key visits only the first cell and those with a mark. */
function moveFocus(e: KeyboardEvent<HTMLTableElement>) {
  const step = steps[e.key];
  const cell = e.target instanceof HTMLButtonElement ? e.target.closest("td") : null;
  const row = cell?.closest("tr");
  if (step && cell && row) {
    e.preventDefault();
    e.currentTarget.rows[row.rowIndex + step[0]]?.cells[cell.cellIndex + step[1]]?.querySelector("button")?.focus();
  }
}
