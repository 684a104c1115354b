import type { StreetTotal } from "../../api/types";
import { PlainTable } from "../../components/PlainTable";
import { grouped } from "../../lib/votes";
import { useTotals } from "./api";

/** A line for each way of electing, since residents, households and representatives cannot be added up. */
function Turnouts({ total }: { total: StreetTotal }) {
  return (
    total.turnouts?.map((t) => (
      <div key={t.mode}>
        {t.label} <span className="num">{t.share}</span>{" "}
        <span className="muted num">{`${grouped(t.took)}/${grouped(t.voters)}`}</span>
      </div>
    )) ?? "—"
  );
}

const columns: [title: string, cell: (t: StreetTotal) => number][] = [
  ["社区", (t) => t.elections],
  ["已选出", (t) => t.decided],
  ["须再次投票", (t) => t.open],
  ["不成立或无效", (t) => t.failed],
  ["暂无结果", (t) => t.waiting],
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
      <PlainTable className="plain-table card-table" titles={["街道", ...columns.map(([title]) => title), "投票率"]}>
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
            <td>
              <span className="only-card muted">投票率</span>
              <Turnouts total={t} />
            </td>
          </tr>
        ))}
      </PlainTable>
      <p className="muted">
        各社区按最近一次换届统计，含已办结的选举。投票率仅统计经监票人确认的结果，不含另行选举和认定无效的选举。
      </p>
    </section>
  );
}
