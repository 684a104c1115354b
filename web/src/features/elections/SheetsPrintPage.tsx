import { PrinterOutlined } from "@ant-design/icons";
import { Button } from "antd";
import { Link, useParams } from "react-router";
import type { Contest, ElectionBoard } from "../../api/types";
import { EmptyState, Loaded } from "../../components/Loaded";
import { longDay } from "../../lib/dates";
import { useElection } from "./api";
import { votedOn } from "./days";
import "../../components/print.css";
import "./count-paper.css";

/** Prints blank count sheets (计票单), one per polling station. They are filled in and signed there, then entered by two people. */
export function Component() {
  const { number = "" } = useParams();
  const query = useElection(number);
  const ready = query.data && votedOn(query.data).length > 0;
  return (
    <div className="print-page">
      <div className="print-bar">
        <Link to={`/elections/${encodeURIComponent(number)}`}>回到选举</Link>
        <Button type="primary" disabled={!ready} icon={<PrinterOutlined aria-hidden />} onClick={() => window.print()}>
          打印
        </Button>
      </div>
      <Loaded query={query} rows={12}>
        {(board) =>
          votedOn(board).length === 0 ? (
            <EmptyState title="还没有候选人" hint="提名以后，计票单在这里打印。" />
          ) : (
            <main>
              {stationsOf(board).map((station) => (
                <Sheet key={station} board={board} station={station} />
              ))}
            </main>
          )
        }
      </Loaded>
    </div>
  );
}

/** Before the day itself nobody has opened the stations: one sheet is printed, to be copied. */
function stationsOf(board: ElectionBoard): string[] {
  const open = board.ballots.find((b) => !b.result);
  return open ? open.sheets.map((s) => s.station) : [""];
}

function Sheet({ board, station }: { board: ElectionBoard; station: string }) {
  const day = board.ballots.find((b) => !b.result)?.day ?? board.day;
  const recall = votedOn(board).some((c) => c.office === "recalled");
  return (
    <article className="sheet count-paper">
      <h1>计票单</h1>
      <p className="count-paper-about">
        {board.case.title} · {longDay(day)} · 投票站：{station || "＿＿＿＿＿＿＿＿"}
      </p>
      <table>
        <tbody>
          <tr>
            <th scope="row">发出选票</th>
            <td />
            <th scope="row">收回选票</th>
            <td />
          </tr>
        </tbody>
      </table>
      {votedOn(board).map((c) => (
        <Office key={c.office} contest={c} others={!recall} />
      ))}
      <div className="signatures">
        {["监票人", "计票人", "唱票人"].map((who) => (
          <div key={who}>
            <p>{who}</p>
            <p className="signature-line">签字</p>
          </div>
        ))}
      </div>
    </article>
  );
}

/** Two lines are left for people who are no candidates. */
const open = ["first", "second"];

function Office({ contest: c, others }: { contest: Contest; others: boolean }) {
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">
            {c.label}（{others ? `应选 ${c.seats} 名` : "同意罢免的记赞成"}）
          </th>
          <th scope="col">画“正”字</th>
          <th scope="col">赞成</th>
          <th scope="col">反对</th>
          <th scope="col">弃权</th>
        </tr>
      </thead>
      <tbody>
        {(c.candidates ?? []).map((name) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td />
            <td />
            <td />
            <td />
          </tr>
        ))}
        {others &&
          open.map((line) => (
            <tr key={line}>
              <th scope="row" className="count-paper-other">
                另选他人（写明性别）：
              </th>
              <td />
              <td />
              <td className="count-paper-none" />
              <td className="count-paper-none" />
            </tr>
          ))}
        <tr>
          <th scope="row">无效票</th>
          <td colSpan={2} />
          <th scope="row">弃权票</th>
          <td />
        </tr>
      </tbody>
    </table>
  );
}
