import type { ClipboardEvent, KeyboardEvent } from "react";
import type { Criterion } from "./api";
import { blockOf, type GridRow, problemAt, totalOf, withMarks } from "./sheets";

interface Props {
  criteria: Criterion[];
  rows: GridRow[];
  /** Without it the grid is read-only. */
  onChange?: (rows: GridRow[]) => void;
}

/** Enter goes to the next cell that has to be typed; the arrows go up and down a column. */
function move(e: KeyboardEvent<HTMLInputElement>) {
  const cell = e.currentTarget;
  const cells = [...(cell.closest("table")?.querySelectorAll("input") ?? [])];
  const back = e.key === "ArrowUp" || (e.key === "Enter" && e.shiftKey);
  const others = back ? cells.slice(0, cells.indexOf(cell)).reverse() : cells.slice(cells.indexOf(cell) + 1);
  if (e.key === "ArrowUp" || e.key === "ArrowDown") {
    e.preventDefault();
    others.find((c) => c.dataset.column === cell.dataset.column)?.focus();
  } else if (e.key === "Enter" && !e.ctrlKey && !e.metaKey && !e.nativeEvent.isComposing) {
    others.find((c) => c.tabIndex >= 0)?.focus();
  }
}

/** The grid of scores in a bid evaluation, with a row per committee member and bidder, and a column per criterion. */
export function MarksGrid({ criteria, rows, onChange }: Props) {
  const experts = [...new Set(rows.map((r) => r.expert))];
  const enter = (row: GridRow, column: number, block: string[][]) =>
    onChange?.(withMarks(rows, criteria, rows.indexOf(row), column, block));
  const paste = (e: ClipboardEvent, row: GridRow, column: number) => {
    const block = blockOf(e.clipboardData.getData("text/plain"));
    if (block.flat().length > 1) {
      e.preventDefault();
      enter(row, column, block);
    }
  };
  const cell = (row: GridRow, criterion: Criterion, column: number) => {
    const problem = problemAt(rows, criteria, row, column);
    const copied = criterion.objective && rows.find((r) => r.bidder === row.bidder && !r.online) !== row;
    return (
      <td key={criterion.name}>
        {row.online || !onChange ? (
          row.marks[column]
        ) : (
          <input
            aria-label={`${row.expert}对${row.bidder}的${criterion.name}评分`}
            aria-invalid={Boolean(problem)}
            value={row.marks[column]}
            inputMode="decimal"
            autoComplete="off"
            data-column={column}
            tabIndex={copied ? -1 : 0}
            onChange={(e) => enter(row, column, [[e.target.value]])}
            onFocus={(e) => e.target.select()}
            onKeyDown={move}
            onPaste={(e) => paste(e, row, column)}
          />
        )}
        {problem && <small className="eval-wrong">{problem}</small>}
      </td>
    );
  };
  return (
    <div className="eval-scroll">
      <table className="eval-table eval-marks num">
        <thead>
          <tr>
            <th scope="col">评分表</th>
            {criteria.map((c) => (
              <th key={c.name} scope="col" title={c.standard}>
                {c.name}
                <small>
                  {c.most} 分{c.objective && "，客观分"}
                </small>
              </th>
            ))}
            <th scope="col">合计</th>
          </tr>
        </thead>
        {experts.map((expert) => {
          const own = rows.filter((r) => r.expert === expert);
          const mixed = own.some((r) => r.online) && own.some((r) => !r.online);
          return (
            <tbody key={expert}>
              <tr className="eval-group">
                <th scope="rowgroup" colSpan={criteria.length + 2}>
                  <span>
                    {expert} {!mixed && <Source online={own.every((r) => r.online)} />}
                  </span>
                </th>
              </tr>
              {own.map((row) => (
                <tr key={row.bidder}>
                  <th scope="row">
                    {row.bidder} {mixed && <Source online={row.online} />}
                  </th>
                  {criteria.map((c, column) => cell(row, c, column))}
                  <td>{totalOf(row.marks)}</td>
                </tr>
              ))}
            </tbody>
          );
        })}
      </table>
    </div>
  );
}

function Source({ online }: { online: boolean }) {
  return online ? (
    <span className="tag tag-accent">评审人员在线评分</span>
  ) : (
    <span className="tag tag-grey">按纸质表录入</span>
  );
}
