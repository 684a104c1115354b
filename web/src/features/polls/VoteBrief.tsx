import type { Board } from "../../api/types";
import type { SlotProps } from "../../app/feature";
import { Loaded } from "../../components/Loaded";
import { longDay } from "../../lib/dates";
import { amount } from "../../lib/votes";
import { NoticeBody } from "../../components/notices/NoticeBody";
import Clerks from "../../components/clerks/Clerks";
import { useBoard } from "./api";
import { EntryStatus } from "./EntryStatus";
import { AreaAdvice } from "./Secrecy";
import { MarkedSheets } from "./SheetLists";
import { SpotCheck } from "./SpotCheck";
import { VotingDays } from "./VotingDays";
import "../../components/notice.css";
import "./poll.css";

const counted = ["count", "witness", "settle", "ruling"];

/** Shows how the ballots came in, and the notice that the chosen answer would publish, in the drawer of a vote's task. */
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
      {counted.includes(stage) && poll.result && <Channels board={board} />}
      {counted.includes(stage) && stage !== "count" && <SpotCheck board={board} />}
      {counted.includes(stage) && <EntryStatus board={board} />}
      {counted.includes(stage) && board.may.people && <MarkedSheets poll={poll} />}
      {stage === "roll" && <Clerks number={poll.number} />}
      {stage === "scheme" && <AreaAdvice board={board} />}
      {stage === "scheme" && board.days && <VotingDays number={poll.number} days={board.days} />}
      {paper && paper.stage === stage && paper.answer === answer && (
        <details className="paper-preview" open={stage !== "witness" && stage !== "settle"}>
          <summary>公告预览</summary>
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

/** Where the counted ballots came from. */
function Channels({ board: { poll, channels } }: { board: Board }) {
  return poll.imported ? (
    <p>
      由 {poll.imported.platform} 认证，证书 {poll.imported.document}。
    </p>
  ) : (
    <p>投票途径：{channels.map((c) => `${c.label} ${amount("heads", c.ballots)} 张`).join("，")}。</p>
  );
}
