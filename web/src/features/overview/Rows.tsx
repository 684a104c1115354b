import { DownOutlined } from "@ant-design/icons";
import { useState } from "react";
import { Link } from "react-router";
import type { BriefingRow } from "../../api/types";
import type { Counted, LinkOf } from "./links";

/** How many rows the table has before it is unfolded. Every row with a late case is shown too. */
const fewest = 7;

interface Props {
  title: string;
  /** What the rows are, after their number: 个单位. */
  noun: string;
  rows: BriefingRow[];
  total: BriefingRow;
  link: LinkOf;
  /** Why the rows add up to more than the total. */
  overlap?: string;
}

/** The table of units or of procedures, those with the most late cases first. */
export function Rows({ title, noun, rows, total, link, overlap }: Props) {
  const [isUnfolded, setUnfolded] = useState(false);
  const kept = Math.max(fewest - 1, rows.filter((r) => r.late > 0).length);
  const shown = isUnfolded || rows.length <= kept + 1 ? rows.length : kept;
  const most = rows[0]?.late ?? 0;

  return (
    <section className="panel" aria-label={title}>
      <table className="list-table briefing-table">
        <thead>
          <tr>
            <th scope="col">{title}</th>
            <th scope="col">在办</th>
            <th scope="col">超期</th>
            <td className="briefing-bar" />
            <th scope="col">超期增减</th>
            <th scope="col">办结</th>
            <th scope="col">按期办结率</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <Row key={row.unit ?? row.kind} of={row} most={most} link={link} isFolded={i >= shown} />
          ))}
          {shown < rows.length && (
            <tr className="briefing-more">
              <td colSpan={7}>
                <button type="button" onClick={() => setUnfolded(true)}>
                  其他 {rows.length - shown} {noun}，均无超期 <DownOutlined aria-hidden />
                </button>
              </td>
            </tr>
          )}
        </tbody>
        <tfoot>
          <Row of={total} link={link} note={overlap} />
        </tfoot>
      </table>
    </section>
  );
}

interface RowProps {
  of: BriefingRow;
  most?: number;
  link: LinkOf;
  isFolded?: boolean;
  note?: string;
}

function Row({ of: row, most, link, isFolded, note }: RowProps) {
  const change = row.late - row.late_before;
  const cell = (title: string, text: string | number, counted: Counted, className?: string) => (
    <td>
      <Link to={link({ ...counted, row })} aria-label={`${row.name}${title} ${text}`} className={className}>
        {text}
      </Link>
    </td>
  );
  const count = (title: string, n: number, counted: Counted, className?: string) =>
    n === 0 ? <td className="muted">0</td> : cell(title, n, counted, className);

  return (
    <tr className={isFolded ? "briefing-folded" : undefined}>
      <th scope="row" title={note ?? row.name}>
        {row.name}
        {note && <small className="briefing-overlap muted">{note}</small>}
      </th>
      {count("在办", row.open, { measure: "open" })}
      {count("超期", row.late, { measure: "late" }, "text-late")}
      <td className="briefing-bar">
        {most && row.late ? <i style={{ width: `${(100 * row.late) / most}%` }} /> : null}
      </td>
      <td className={change === 0 ? "muted" : undefined} title={`比较期末超期 ${row.late_before} 件`}>
        {change === 0 ? "持平" : `${change > 0 ? "+" : "−"}${Math.abs(change)}`}
      </td>
      {count("办结", row.closed, { measure: "closed" })}
      {row.percent === undefined ? (
        <td className="muted">—</td>
      ) : (
        cell("按期办结率", `${row.percent}%`, { measure: "onTime" })
      )}
    </tr>
  );
}
