import { useCallback, useEffect, useRef, useState } from "react";
import { ApiError, errorMessage } from "../api/errors";
import type { Choice, OpenedVote, VoteReceipt } from "../api/types";
import { withBase } from "../lib/base";
import { newKey } from "../lib/ids";
import { choiceLabels } from "../lib/votes";
import { castVote } from "./api";
import { forget, type Pending, loadPending, remember } from "./pending";
import { ReceiptForm } from "./ReceiptForm";
import { Problem, Screen } from "./Screen";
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

/** The ballot: the question, its cost and the choices on one screen, and then the confirmation. */
export function BallotScreen({ vote, code, onReceipt, onLeave, onOpen, onDone }: Props) {
  const { poll, voter } = vote;
  // A ballot that was sent before the page was loaded anew waits for its answer.
  const pending = useRef<Pending | undefined>(poll.state === "open" ? loadPending(code) : undefined);
  const [choice, setChoice] = useState<Choice | undefined>(pending.current?.choice);
  const [confirming, setConfirming] = useState(Boolean(pending.current));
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
  }, [choice, code, notice, changed, onDone]);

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
    <Problem id="choice-problem">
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

  if (confirming && choice) {
    return (
      <Screen title="请确认您的选择" key="confirm">
        <p className="r-question">{poll.question}</p>
        <p className="r-chosen">
          <span className="r-quiet">您选择：</span>
          <strong>{choiceLabels[choice]}</strong>
        </p>
        {trouble}
        <button type="button" className="r-button r-main-button" disabled={busy} onClick={() => void send()}>
          {busy ? "正在提交，请稍候…" : unknown || pending.current ? "重新提交" : `确认${choiceLabels[choice]}，提交`}
        </button>
        <button type="button" className="r-button" disabled={busy} onClick={() => setConfirming(false)}>
          返回重选
        </button>
      </Screen>
    );
  }
  const form = (
    <form
      onSubmit={(e) => {
        e.preventDefault();
        if (!choice) {
          setProblem("请先选择同意、不同意或弃权。");
          return;
        }
        setProblem(undefined);
        setConfirming(true);
      }}
    >
      <div
        className="r-choices"
        role="radiogroup"
        aria-label={poll.question}
        aria-required
        aria-invalid={problem ? true : undefined}
        aria-describedby={problem ? "choice-problem" : undefined}
      >
        {choices.map((value) => (
          <label key={value} className={choice === value ? "r-choice r-choice-on" : "r-choice"}>
            <input
              type="radio"
              name="choice"
              value={value}
              checked={choice === value}
              onChange={() => {
                setChoice(value);
                setProblem(undefined);
              }}
            />
            <span>{choiceLabels[value]}</span>
          </label>
        ))}
      </div>
      {trouble}
      <p className="r-quiet">
        {describeRevision(poll)}
        {poll.caution}
      </p>
      <button type="submit" className="r-button r-main-button">
        下一步，确认
      </button>
    </form>
  );
  return (
    <Screen title={poll.question} key="choose">
      {vote.training && <p className="r-problem">演练环境：仅供练习，不具效力。</p>}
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

function describeRevision({ revisable, needs_receipt }: OpenedVote["poll"]): string {
  if (!revisable) {
    return "提交后不能更改。";
  }
  return needs_receipt ? "截止前可凭回执更改。" : "截止前可以更改。";
}
