import { useState } from "react";
import { ApiError, errorMessage } from "../../api/errors";
import { newKey } from "../../lib/ids";
import { Problem } from "../Screen";
import { type Ask, answer, type Followed } from "./api";
import { ConfirmButton } from "./ConfirmButton";

interface Props {
  code: string;
  ask: Ask;
  /** Called after sending. If it gets no case, the caller must reload it. */
  onDone: (words: string, now?: Followed) => void;
}

/** The applicant withdraws his application. */
export function Withdrawal({ code, ask, onDone }: Props) {
  const [key] = useState(newKey);
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const send = async () => {
    setBusy(true);
    setProblem(undefined);
    try {
      onDone("申请已撤回。", await answer({ code, task: ask.task, answer: ask.answer }, key));
    } catch (error) {
      if (error instanceof ApiError && error.code === "resident.not_asked") {
        onDone("本事项已有新进展，未能撤回。");
      } else {
        setProblem(errorMessage(error));
      }
    } finally {
      setBusy(false);
    }
  };
  if (busy) {
    return <p role="status">正在撤回，请稍候…</p>;
  }
  return (
    <>
      {problem && <Problem>{problem}</Problem>}
      <ConfirmButton
        label={ask.label}
        warning="撤回后，本申请不再办理且无法恢复。如仍需办理，须重新申请。"
        yes="确定撤回申请"
        onYes={() => void send()}
      />
    </>
  );
}
