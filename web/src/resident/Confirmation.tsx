import type { ReactNode } from "react";
import type { Choice, OpenedVote } from "../api/types";
import { onSingleTap } from "../lib/taps";
import { choiceLabels } from "../lib/votes";
import { Screen } from "./Screen";

interface Props {
  poll: OpenedVote["poll"];
  choice: Choice;
  /** The choice would replace a ballot that counts. */
  isChange: boolean;
  /** The choice of a ballot that was sent, and may or may not have arrived. */
  sent?: Choice;
  busy: boolean;
  trouble: ReactNode;
  onSend: () => void;
  onBack: () => void;
}

/** The last screen before a ballot is cast. Its buttons stay in sight, however long or large the text above them is. */
export function Confirmation({ poll, choice, isChange, sent, busy, trouble, onSend, onBack }: Props) {
  const action = sent === choice ? "重新提交" : `确认${choiceLabels[choice]}，提交`;
  return (
    <Screen title="请确认您的选择">
      <div className="r-confirmation">
        <p className="r-question">{poll.question}</p>
        <p className="r-chosen">
          <span className="r-quiet">您选择：</span>
          <strong>{choiceLabels[choice]}</strong>
        </p>
        <Caution poll={poll} />
        <div className="r-last-step">
          {trouble}
          {!sent && <p className="r-uncast">{isChange ? "本次更改尚未提交" : "您的票尚未提交"}</p>}
          <button type="button" className="r-button r-main-button" disabled={busy} onClick={onSingleTap(onSend)}>
            {busy ? "正在提交，请稍候…" : action}
          </button>
          <button type="button" className="r-link" disabled={busy} onClick={onSingleTap(onBack)}>
            返回重选
          </button>
        </div>
      </div>
    </Screen>
  );
}

/** What a voter must know before voting: whether the ballot can be changed, and who can learn the choice. */
export function Caution({ poll }: Pick<Props, "poll">) {
  return (
    <p className="r-quiet">
      {describeRevision(poll)}
      {poll.caution}
    </p>
  );
}

function describeRevision({ revisable, needs_receipt }: OpenedVote["poll"]): string {
  if (!revisable) {
    return "提交后不能更改。";
  }
  return needs_receipt ? "截止前可凭回执更改。" : "截止前可以更改。";
}
