import { useCallback, useEffect, useRef, useState } from "react";
import { ApiError, errorMessage } from "../api/errors";
import type { Choice, OpenedVote, VoteReceipt } from "../api/types";
import { withBase } from "../lib/base";
import { newKey } from "../lib/ids";
import { onSingleTap } from "../lib/taps";
import { choiceLabels } from "../lib/votes";
import { castVote } from "./api";
import { Caution, Confirmation } from "./Confirmation";
import { forget, type Pending, loadPending, remember } from "./pending";
import { ReceiptForm } from "./ReceiptForm";
import { Problem, Screen } from "./Screen";
import { useConfirming } from "./useConfirming";
import { Essentials, Office, Particulars, Standing } from "./VoteFacts";

const choices: Choice[] = ["yes", "no", "abstain"];

interface Props {
  vote: OpenedVote;
  code: string;
  onReceipt: () => void;
  onLeave: () => void;
  /** The voter has typed the receipt, and the vote is opened with it. */
  onOpen: (vote: OpenedVote) => void;
  onDone: (receipt: VoteReceipt) => void;
}

/** The ballot: the question, its cost and the choices on one screen. A choice opens the confirmation. */
export function BallotScreen({ vote, code, onReceipt, onLeave, onOpen, onDone }: Props) {
  const { poll, voter } = vote;
  // A ballot that was sent before the page was loaded anew waits for its answer.
  const pending = useRef<Pending | undefined>(poll.state === "open" ? loadPending(code) : undefined);
  const [choice, setChoice] = useState<Choice | undefined>(pending.current?.choice);
  const { isConfirming, open, close } = useConfirming(Boolean(pending.current));
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<ApiError | string | undefined>(
    pending.current ? "无法确认上次提交是否成功，请重新提交，不会重复计票。" : undefined,
  );
  const notice = poll.personal.version;
  const changed = vote.ballots[0]?.tracker;
  const unknown = problem instanceof ApiError && problem.unknown;

  const send = useCallback(async () => {
    if (!choice) {
      return;
    }
    // Another choice is another ballot and needs another key.
    if (pending.current?.choice !== choice) {
      pending.current = { code, choice, key: newKey() };
    }
    remember(pending.current);
    setBusy(true);
    setProblem(undefined);
    try {
      const receipt = await castVote({ code, choice, notice, receipt: changed }, pending.current.key);
      forget();
      close();
      onDone(receipt);
    } catch (error) {
      if (!(error instanceof ApiError && error.unknown)) {
        // A refusal is final: the next try is a new one.
        forget();
        pending.current = undefined;
      }
      setProblem(error instanceof ApiError ? error : errorMessage(error));
    } finally {
      setBusy(false);
    }
  }, [choice, code, notice, changed, close, onDone]);

  // As soon as the phone has a network again the same ballot goes out under the same key.
  useEffect(() => {
    if (!unknown) {
      return;
    }
    const again = () => void send();
    window.addEventListener("online", again);
    return () => window.removeEventListener("online", again);
  }, [unknown, send]);

  const trouble = problem && (
    <Problem>
      <p>{typeof problem === "string" ? problem : problem.message}</p>
      {problem instanceof ApiError && problem.code === "poll.closed" && (
        <p>
          <a className="r-link" href={withBase(`/gs/${encodeURIComponent(poll.number)}`)}>
            查看公告和结果
          </a>
        </p>
      )}
    </Problem>
  );

  if (isConfirming && choice) {
    return (
      <Confirmation
        poll={poll}
        choice={choice}
        isChange={vote.ballots.length > 0}
        sent={pending.current?.choice}
        busy={busy}
        trouble={trouble}
        onSend={() => void send()}
        onBack={close}
      />
    );
  }

  const choose = (value: Choice) => {
    setChoice(value);
    setProblem(undefined);
    open();
  };
  // These are buttons, because an arrow key would choose a radio and so leave the screen.
  const form = (
    <>
      <fieldset className="r-choices" aria-label={poll.question}>
        {choices.map((value) => (
          <button key={value} type="button" className="r-choice" onClick={onSingleTap(() => choose(value))}>
            {choiceLabels[value]}
          </button>
        ))}
      </fieldset>
      {trouble}
      <Caution poll={poll} />
    </>
  );
  return (
    <Screen title={poll.question}>
      <Standing vote={vote} onReceipt={onReceipt} />
      {vote.locked && <ReceiptForm code={code} onOpen={onOpen} />}
      <Essentials poll={poll} />
      <p className="r-voter">
        <span>
          <span className="r-quiet">您的票：</span>
          {voter.masked}
          {voter.units && voter.units.length > 1 && "，合计一票"}
        </span>
        <button type="button" className="r-link" onClick={onLeave}>
          {vote.may_vote && vote.ballots.length === 0 ? "不是本人" : "退出"}
        </button>
      </p>
      {vote.may_vote && form}
      <Particulars vote={vote} />
      <Office poll={poll} />
    </Screen>
  );
}
