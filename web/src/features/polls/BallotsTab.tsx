import { Alert } from "antd";
import { useRef } from "react";
import { Link } from "react-router";
import type { Board } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { endMoment, moment } from "../../lib/dates";
import { AsideForm } from "./AsideForm";
import { useEntryView } from "./api";
import { DoorForm } from "./DoorForm";
import type { EntryFormHandle } from "./EntryForm";
import { EntryStatus } from "./EntryStatus";
import { NamedPeople } from "./NamedPeople";
import { PaperForm } from "./PaperForm";
import { ReceivedPaper } from "./ReceivedPaper";
import { ReentryForm } from "./ReentryForm";
import { AwaitingSecondEntry, MarkedSheets, SheetLists } from "./SheetLists";
import { VoterBallots } from "./VoterBallots";
import { whoDoes } from "./whoDoes";

/** The tab for paper and door-to-door ballots, and for the ballot history of one voter. */
export function BallotsTab({ board }: { board: Board }) {
  const { poll, may } = board;
  const paper = useRef<EntryFormHandle>(null);
  const take = (voter: string) => paper.current?.take(voter);
  return (
    <div className="stack">
      {poll.entering && <EntryStatus board={board} linked={false} />}
      <ReceivedPaper board={board} />
      {may.enter ? (
        <>
          {may.people && <AwaitingSecondEntry poll={poll} take={take} />}
          <div className="bars">
            <PaperForm poll={poll} ref={paper} />
            <Door number={poll.number} />
          </div>
          <AsideForm number={poll.number} />
          {poll.sealed && <ReentryForm poll={poll} />}
        </>
      ) : may.door || may.paper ? (
        <>
          {may.paper && <Link to={`/polls/${encodeURIComponent(poll.number)}/paper`}>录入纸质票</Link>}
          {may.door && <Link to={`/polls/${encodeURIComponent(poll.number)}/door`}>录入、确认入户票</Link>}
        </>
      ) : (
        <Alert type="info" showIcon title={whyNot(board)} />
      )}
      {may.canvassers && (
        <>
          <NamedPeople board={board} as="enterers" />
          <NamedPeople board={board} as="canvassers" />
        </>
      )}
      {may.people && (
        <>
          <SheetLists poll={poll} />
          <MarkedSheets poll={poll} />
          {may.choices && <VoterBallots poll={poll} />}
        </>
      )}
    </div>
  );
}

function Door({ number }: { number: string }) {
  return <Loaded query={useEntryView(number, "door")}>{(door) => <DoorForm door={door} />}</Loaded>;
}

function whyNot(board: Board): string {
  const { poll, prospects } = board;
  if (prospects.postponed) {
    return prospects.text;
  }
  if (poll.state === "preparing") {
    return poll.opens ? `表决尚未开始，${moment(poll.opens)} 起可录入。` : "表决尚未开始，无法录入。";
  }
  if (poll.state === "open") {
    return whoDoes(board, "表决票由组织者、经办人和录票人员录入");
  }
  return poll.closes ? `表决已于 ${endMoment(poll.closes)} 结束，不再收票。` : "表决已结束，不再收票。";
}
