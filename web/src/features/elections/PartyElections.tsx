import { Button } from "antd";
import { Link } from "react-router";
import { PlainTable } from "../../components/PlainTable";
import { StateTag } from "../../components/Tags";
import { shortDay } from "../../lib/dates";
import { notedResult } from "../../lib/results";
import { withWaitWords } from "../../lib/waits";
import { usePartyElections } from "./api";

/** Lists the elections of Party organisations: where each stands, or how it has ended. */
export function PartyElections({ filter }: { filter: { unit?: string } }) {
  const { data: cases = [], hasNextPage, fetchNextPage } = usePartyElections(filter);
  if (cases.length === 0) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="party-title">
      <h2 id="party-title">党组织换届</h2>
      <PlainTable className="plain-table card-table" titles={["选举", "状态", "当前环节或结果"]}>
        {cases.map(withWaitWords).map((c) => (
          <tr key={c.number}>
            <th scope="row" className="card-title">
              <Link to={`/cases/${encodeURIComponent(c.number)}`}>{c.title}</Link>
            </th>
            <td>
              <StateTag state={c.state} name={c.state_name} />
            </td>
            <td>
              {notedResult(c) ||
                [...new Set([c.next_title ?? c.segment, c.next_who])].filter(Boolean).join("，当前办理人：")}{" "}
              {c.next_day && <span className="muted num">{shortDay(c.next_day)}前</span>}
              {c.card === "red" && <span className="tag tag-red">已超期</span>}
            </td>
          </tr>
        ))}
      </PlainTable>
      {hasNextPage && (
        <div>
          <Button onClick={() => void fetchNextPage()}>加载更多</Button>
        </div>
      )}
    </section>
  );
}
