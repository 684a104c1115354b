import { Alert, Button } from "antd";
import { useParams } from "react-router";
import type { Contest, ElectionBallot, ElectionBoard } from "../../api/types";
import { FindingsAlert } from "../../components/FindingsAlert";
import { LinkButton } from "../../components/LinkButton";
import { Loaded } from "../../components/Loaded";
import { PageHead, Trail } from "../../components/PageHead";
import { StateTag } from "../../components/Tags";
import { useCase } from "../../components/useCase";
import { isOpen } from "../../lib/answers";
import { shortDay } from "../../lib/dates";
import { useElection } from "./api";
import { Attendance } from "./attendance/Attendance";
import { BallotResult } from "./BallotResult";
import { CorrectSheets } from "./CorrectSheets";
import { CountReadings } from "./CountReadings";
import { CountSheets } from "./CountSheets";
import { Days } from "./Days";
import { Incidents } from "./Incidents";
import { BallotQuorum, OutcomeTag } from "./Outcome";
import { BallotPapers, Papers } from "./Papers";
import { Rulings } from "./Rulings";
import { StationTotals } from "./StationTotals";
import { VotingDay } from "./VotingDay";
import "./elections.css";

/** The page of one election: schedule, candidates and count. */
export function Component() {
  const { number = "" } = useParams();
  const query = useElection(number);
  return (
    <div className="page">
      <Loaded query={query} rows={10}>
        {(board) => <BoardView key={board.case.number} board={board} />}
      </Loaded>
    </div>
  );
}

function BoardView({ board }: { board: ElectionBoard }) {
  const { case: c } = board;
  const recall = board.contests.some((o) => o.office === "recalled");
  const findings = board.findings.filter((f) => f.level !== "ok");
  return (
    <>
      <PageHead
        trail={
          <Trail links={{ "/elections": "换届选举", [`/cases/${encodeURIComponent(c.number)}`]: `办件 ${c.number}` }} />
        }
        title={c.title}
        help={
          <span className="row case-meta">
            <StateTag state={c.state} name={c.state_name} />
            <span>
              <VotingDay of={board} />
            </span>
          </span>
        }
      >
        {board.roll && <LinkButton to={`/elections/${encodeURIComponent(c.number)}/roll`}>选民名单</LinkButton>}
        <Button onClick={() => document.getElementById("papers")?.scrollIntoView()}>票证和表格</Button>
      </PageHead>
      <Rulings board={board} number={c.number} />
      {findings.length > 0 && <FindingsAlert title="提醒" findings={findings} />}
      {[...board.ballots].reverse().map((b) => (
        <Ballot key={b.n} board={board} ballot={b} />
      ))}
      <Incidents board={board} />
      <div className="election-columns">
        <Days board={board} />
        <section className="panel panel-pad stack" aria-labelledby="stand-title">
          <h2 id="stand-title">{recall ? "被提出罢免的成员" : "候选人"}</h2>
          <Contests of={board.contests} />
        </section>
      </div>
      <Papers number={c.number} />
    </>
  );
}

function Contests({ of }: { of: Contest[] }) {
  if (of.length === 0) {
    return <p className="muted">选举办法通过后，此处显示职务和名额。</p>;
  }
  return (
    <dl className="pairs">
      {of.map((c) => (
        <div key={c.office} className="pairs-row">
          <dt>
            {c.label} <span className="muted">{c.seats} 名</span>
          </dt>
          <dd>{c.candidates?.join("、") || <span className="muted">尚未提名</span>}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Why the sheets were set aside and must be entered again: the open task of the count says so. */
function Recount({ number }: { number: string }) {
  const why = useCase(number).data?.tasks.find((t) => t.stage === "count" && isOpen(t))?.subject;
  return why ? <Alert type="error" showIcon title="上次计票未成功，请核对计票单" description={why} /> : null;
}

/** Leads the witness, who may just have entered the last sheet, to the confirmation of the result. */
function Confirm({ number }: { number: string }) {
  const task = useCase(number).data?.tasks.find((t) => t.stage === "witness" && t.my && isOpen(t));
  return task ? (
    <LinkButton
      to={`/cases/${encodeURIComponent(number)}?${new URLSearchParams({ act: task.id })}`}
      type="primary"
      tabIndex={-1}
    >
      前往确认计票结果
    </LinkButton>
  ) : null;
}

function Ballot({ board, ballot: b }: { board: ElectionBoard; ballot: ElectionBallot }) {
  return (
    <section className="panel panel-pad stack" aria-labelledby={`ballot-${b.n}`}>
      <h2 id={`ballot-${b.n}`}>
        {b.title} <span className="muted num">{shortDay(b.day)}</span> <OutcomeTag of={b.outcome} />
      </h2>
      <BallotQuorum of={b} />
      {b.came && <Attendance board={board} ballot={b} came={b.came} />}
      <StationTotals of={b} />
      {!b.result && <Recount number={board.case.number} />}
      {b.result ? (
        <>
          {!b.result.confirmed && <Confirm number={board.case.number} />}
          <BallotResult result={b.result} isInDoubt={board.rulings?.some((r) => r.in_doubt)} />
        </>
      ) : (
        <CountSheets key={b.round} number={board.case.number} ballot={b} may={board.may.enter} />
      )}
      {b.result && !b.result.confirmed && (
        <p className="muted">
          如发现录入有误，请告知监票人，由其在「监票」待办中点击「数字有疑问，重新清点」并勾选相应投票站后重新录入。因结果尚未公布，不发布更正公告。
        </p>
      )}
      {b.may_correct && <CorrectSheets number={board.case.number} ballot={b} />}
      <BallotPapers number={board.case.number} ballot={b.n} />
      <CountReadings ballot={b} />
    </section>
  );
}
