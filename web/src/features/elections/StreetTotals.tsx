import type { StreetTotal } from "../../api/types";
import { PlainTable } from "../../components/PlainTable";
import { grouped } from "../../lib/votes";
import { useTotals } from "./api";

type Turnout = NonNullable<StreetTotal["turnouts"]>[number];

/** Says something of each way of electing, since residents, households and representatives cannot be added up. */
function byMode(total: StreetTotal, say: (turnout: Turnout) => string): string {
  const turnouts = total.turnouts ?? [];
  return turnouts.map((t) => (turnouts.length > 1 ? `${t.label} ${say(t)}` : say(t))).join("；") || "—";
}

const columns: [title: string, cell: (t: StreetTotal) => string | number][] = [
  ["社区", (t) => t.elections],
  ["已选出", (t) => t.decided],
  ["须再次投票", (t) => t.open],
  ["不成立或无效", (t) => t.failed],
  ["暂无结果", (t) => t.waiting],
  ["参加投票", (t) => byMode(t, (mode) => `${grouped(mode.took)} / ${grouped(mode.voters)}`)],
  ["投票率", (t) => byMode(t, (mode) => mode.share)],
];

/** The results and turnout of each street. Hidden until a community has a result, and in a partial view. */
export function StreetTotals({ filter }: { filter: { unit?: string } }) {
  const totals = useTotals(filter).data;
  if (!totals || totals.partial || totals.total.waiting === totals.total.elections) {
    return null;
  }
  const rows = totals.streets.length > 1 ? [...totals.streets, totals.total] : totals.streets;
  return (
    <section className="panel panel-pad stack" aria-labelledby="totals-title">
      <h2 id="totals-title">街道合计</h2>
      <PlainTable className="plain-table card-table" titles={["街道", ...columns.map(([title]) => title)]}>
        {rows.map((t) => (
          <tr key={t.street}>
            <th scope="row" className="card-title">
              {t.street}
            </th>
            {columns.map(([title, cell]) => (
              <td key={title} className="num">
                <span className="only-card muted">{title} </span>
                {cell(t)}
              </td>
            ))}
          </tr>
        ))}
      </PlainTable>
      <p className="muted">各社区按最近一次换届统计，含已办结的选举。投票率仅统计经监票人确认的结果，不含另行选举。</p>
    </section>
  );
}
