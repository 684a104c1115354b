import { Skeleton } from "antd";
import { lazy, Suspense } from "react";
import { Link } from "react-router";
import type { Board } from "../../api/types";
import { AccessLog } from "../../components/AccessLog";
import { EmptyState } from "../../components/Loaded";
import { Pair } from "../../components/Pair";
import { PlainTable } from "../../components/PlainTable";
import { withBase } from "../../lib/base";
import { moment } from "../../lib/dates";
import { amount, formatBuilding, grouped, percentFloor, pollKindLabels, squareMetres } from "../../lib/votes";
import { Bar } from "./Bars";
import { Certified } from "./Certified";
import { ChoiceTable } from "./ChoiceTable";
import { EntryStatus } from "./EntryStatus";
import { LetterRuns } from "./LetterRuns";
import { Reissues } from "./Reissues";
import { Secrecy } from "./Secrecy";
import { SpotCheck } from "./SpotCheck";
import { Verdict } from "./Verdict";

// The chart library is large and only this tab needs it, so it is loaded on demand.
const TurnoutChart = lazy(() => import("./TurnoutChart"));

/** The overview tab of a poll, with its result, turnout, secrecy settings and rules. */
export function Overview({ board }: { board: Board }) {
  const { poll } = board;
  return (
    <div className="stack">
      <EntryStatus board={board} />
      <Verdict board={board} />
      <ChoiceTable board={board} />
      <SpotCheck board={board} />
      {poll.imported && <Certified board={board} />}
      {!poll.platform && <Ballots board={board} />}
      {!poll.imported && <Certified board={board} />}
      {board.may.people && <AccessLog of={board.readings} />}
      <Secrecy board={board} />
      <Terms board={board} />
    </div>
  );
}

/** Shows the turnout and totals of the ballots that are cast in this system rather than on an external platform. */
function Ballots({ board }: { board: Board }) {
  return (
    <>
      {board.poll.frozen && (
        <div className="bars">
          {board.measures.map((m) => (
            <Bar key={m.measure} board={board} of={m} />
          ))}
        </div>
      )}
      <section className="panel panel-pad stack" aria-labelledby="turnout-title">
        <h2 id="turnout-title">各楼栋参与情况</h2>
        {board.cells.length === 0 ? (
          <EmptyState title="暂无楼栋统计数据" hint="清册确定、表决开始后，此处按楼栋列出参与情况。" />
        ) : (
          <Turnout board={board} />
        )}
      </section>
      <div className="bars">
        <Channels board={board} />
        <Ledger board={board} />
      </div>
      {board.may.people && <LetterRuns runs={board.letters} />}
      <Reissues board={board} />
    </>
  );
}

function Terms({ board: { poll, notice } }: { board: Board }) {
  return (
    <section className="panel panel-pad stack" aria-labelledby="terms-title">
      <h2 id="terms-title">表决事项和规则</h2>
      <dl className="pairs">
        <Pair label="表决事项">{poll.question}</Pair>
        <Pair label="表决类型">{pollKindLabels[poll.animal] ?? poll.animal}</Pair>
        <Pair label="规则">{poll.rule.title}</Pair>
        <Pair label="公告中的规则说明">{notice}</Pair>
        {!poll.platform && (
          <>
            <Pair label="更改投票">{poll.revisable ? "网上表决截止前可更改，以最后一次为准" : "提交后不可更改"}</Pair>
            <Pair label="委托">{poll.proxies > 0 ? `每人最多代投 ${poll.proxies} 票` : "不允许委托"}</Pair>
            <Pair label="延长">{poll.extension ? `参与率未达标的，延长 ${poll.extension} 日，限一次` : "不延长"}</Pair>
            <Pair label="实时票数">
              {poll.hidden ? "截止前不公开，且不得改为公开" : "组织者可随时查看，并在公告中载明；经办人无法查看"}
            </Pair>
          </>
        )}
      </dl>
    </section>
  );
}

function Turnout({ board }: { board: Board }) {
  const { cells, totals, measures } = board;
  const area = measures.some((m) => m.measure === "area");
  return (
    <>
      <p className="muted">表决人不足 10 名的楼栋合并显示；不足 10 票时不显示表决意见。</p>
      <Suspense fallback={<Skeleton active title={false} paragraph={{ rows: 4 }} />}>
        <TurnoutChart cells={cells} open={Boolean(totals)} />
      </Suspense>
      <details>
        <summary>查看数据表</summary>
        <div className="table-scroll">
          <PlainTable
            className="plain-table wide-table"
            caption="各楼栋参与情况"
            titles={["楼栋", "已表决／应表决", "参与率", area && "面积（平方米）", totals && "同意／不同意／弃权"]}
          >
            {cells.map((c) => (
              <tr key={c.building}>
                <th scope="row">{formatBuilding(c.building)}</th>
                <td className="num">
                  {grouped(c.cast.heads)}/{grouped(c.all.heads)}
                </td>
                <td className="num">{percentFloor(c.cast.heads, c.all.heads)}</td>
                {area && (
                  <td className="num">
                    {squareMetres(c.cast.area)}/{squareMetres(c.all.area)}
                  </td>
                )}
                {totals && (
                  <td className="num">
                    {c.quiet ? "不显示" : `${grouped(c.yes.heads)}/${grouped(c.no.heads)}/${grouped(c.abstain.heads)}`}
                  </td>
                )}
              </tr>
            ))}
          </PlainTable>
        </div>
      </details>
    </>
  );
}

function Channels({ board: { channels, turnout } }: { board: Board }) {
  return (
    <section className="panel panel-pad stack" aria-labelledby="channels-title">
      <h2 id="channels-title">投票途径</h2>
      <ul className="channels">
        {channels.map((c) => (
          <li key={c.channel}>
            <span>{c.label}</span>
            <strong className="num">{amount("heads", c.ballots)}</strong>
          </li>
        ))}
        <li>
          <span>合计</span>
          <strong className="num">{grouped(turnout.ballots)}</strong>
        </li>
      </ul>
      <p className="muted">同一人通过多种途径投票的，仅计一次。</p>
    </section>
  );
}

/** The last signed statement of the ledger, for whoever wants to note it down. */
function Ledger({ board: { checkpoint, poll, witnesses } }: { board: Board }) {
  return (
    <section className="panel panel-pad stack" aria-labelledby="ledger-title">
      <h2 id="ledger-title">投票记录</h2>
      {checkpoint ? (
        <>
          <p>
            {moment(checkpoint.at)} 签名，共 <strong className="num">{grouped(checkpoint.size)}</strong> 条。
          </p>
          <p className="hash num">{checkpoint.root}</p>
          <details>
            <summary>签名原文</summary>
            <pre className="checkpoint-note">{checkpoint.note}</pre>
          </details>
        </>
      ) : (
        <p className="muted">暂无已签名的投票记录；系统将在收到首张表决票后一分钟内签名。</p>
      )}
      {witnesses.length > 0 && (
        <ul>
          {witnesses.map((w) => (
            <li key={w.witness}>
              见证方 {w.witness}：{w.at ? `${moment(w.at)} 收到，截至第 ${grouped(w.size)} 条` : "尚未收到"}
              {w.failures ? (
                <strong>
                  ；此后 {w.failures} 次未送达，仍在重试：{w.reason}
                </strong>
              ) : null}
            </li>
          ))}
        </ul>
      )}
      <p>
        <a href={withBase(`/gs/${encodeURIComponent(poll.number)}`)} target="_blank" rel="noreferrer">
          公开页面
        </a>
        {poll.result && (
          <>
            {" · "}
            <Link to={`/polls/${encodeURIComponent(poll.number)}/tally`}>计票表</Link>
          </>
        )}
      </p>
    </section>
  );
}
