import type { Board } from "../../api/types";
import type { SlotProps } from "../../app/feature";
import { Loaded } from "../../components/Loaded";
import { endMoment, longDay } from "../../lib/dates";
import { amount, choiceLabels, formatRatio, grouped, outcomeLabels, squareMetres } from "../../lib/votes";
import { NoticeBody } from "../../components/notices/NoticeBody";
import { useBoard } from "./api";
import { EntryStatus } from "./EntryStatus";
import { AreaAdvice } from "./Secrecy";
import { MarkedSheets } from "./SheetLists";
import { VotingDays } from "./VotingDays";
import "../../components/notice.css";
import "./poll.css";

const counted = ["count", "witness", "settle"];

/** Shows the count and the notice that an answer would publish, in the drawer of a vote's task. */
export default function VoteBrief({ detail, stage = "", answer }: SlotProps["answerBrief"]) {
  return (
    <Loaded query={useBoard(detail.case.number)} rows={4}>
      {(board) => <Brief board={board} stage={stage} answer={answer} />}
    </Loaded>
  );
}

function Brief({ board, stage, answer }: { board: Board; stage: string; answer: string | undefined }) {
  const { paper, poll } = board;
  return (
    <>
      {counted.includes(stage) && poll.result && <Figures board={board} result={poll.result} />}
      {counted.includes(stage) && <EntryStatus board={board} />}
      {counted.includes(stage) && board.may.people && <MarkedSheets poll={poll} />}
      {stage === "scheme" && <AreaAdvice board={board} />}
      {stage === "scheme" && board.days && <VotingDays number={poll.number} days={board.days} />}
      {paper && (!answer || paper.answer === answer) && (
        <details className="paper-preview" open={stage !== "witness" && stage !== "settle"}>
          <summary>公告将这样张贴</summary>
          <article className="notice-paper notice-preview">
            <h3>{paper.title}</h3>
            <NoticeBody body={paper.body} />
            <p className="notice-sign">
              {paper.signed}
              <br />
              {longDay(paper.day)}
            </p>
          </article>
        </details>
      )}
    </>
  );
}

/** The count with its thresholds, and the ballots by the way they came. */
function Figures({ board, result }: { board: Board; result: NonNullable<Board["poll"]["result"]> }) {
  const { poll, channels } = board;
  const { totals: t, verdict } = result;
  const area = poll.options.counting === "owner";
  return (
    <section className="figures" aria-label="计票结果">
      <p className="figures-verdict">
        <strong>{outcomeLabels[verdict.outcome] ?? verdict.outcome}</strong>
        {poll.closes && <span className="muted"> {endMoment(poll.closes)}截止</span>}
      </p>
      <table className="plain-table card-table">
        <caption className="visually-hidden">各项比例</caption>
        <thead>
          <tr>
            <th scope="col">比例</th>
            <th scope="col">计得</th>
            <th scope="col">须</th>
            <th scope="col">结论</th>
          </tr>
        </thead>
        <tbody>
          {verdict.tests.map((test) => (
            <tr key={test.key}>
              <th scope="row" className="card-title">
                {test.title}
              </th>
              <td className="num">{test.shown}</td>
              <td className="nowrap">
                <span className="only-card">须 </span>
                {formatRatio(test.ratio)}
              </td>
              <td className="nowrap">{test.decides ? (test.met ? "达到" : "未达到") : "不作依据"}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <table className="plain-table">
        <caption className="visually-hidden">票数</caption>
        <thead>
          <tr>
            <th scope="col">意见</th>
            <th scope="col">{poll.options.counting === "household" ? "户" : "人"}</th>
            {area && <th scope="col">面积（平方米）</th>}
          </tr>
        </thead>
        <tbody>
          {(["yes", "no", "abstain"] as const).map((k) => (
            <tr key={k}>
              <th scope="row">{choiceLabels[k]}</th>
              <td className="num">{grouped(t[k].heads)}</td>
              {area && <td className="num">{result.areas_withheld ? "不公布" : squareMetres(t[k].area)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
      {poll.imported ? (
        <p>
          由 {poll.imported.platform} 认证，证书 {poll.imported.document}。
        </p>
      ) : (
        <p>票从哪里来：{channels.map((c) => `${c.label} ${amount("heads", c.ballots)} 张`).join("，")}。</p>
      )}
    </section>
  );
}
