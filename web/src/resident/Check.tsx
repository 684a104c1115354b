import { useEffect, useRef, useState } from "react";
import { ApiError, errorMessage } from "../api/errors";
import type { VoteProof, VoteReceipt } from "../api/types";
import { plainMoment } from "../lib/dates";
import { saveText } from "../lib/files";
import { choiceLabels } from "../lib/votes";
import { readProof } from "./api";
import { Problem } from "./Screen";

const askEvery = 5_000;

interface Props {
  receipt: VoteReceipt;
  verifier: string;
  now: string;
}

/** Lets a voter verify that the ballot on their receipt is in the poll's signed public log. */
export function Check({ receipt, verifier, now }: Props) {
  const [busy, setBusy] = useState(false);
  const [early, setEarly] = useState(false);
  const [proof, setProof] = useState<VoteProof>();
  const [problem, setProblem] = useState<string>();
  const gone = useRef(false);
  useEffect(() => {
    gone.current = false;
    return () => {
      gone.current = true;
    };
  }, []);

  const look = async () => {
    setBusy(true);
    setProblem(undefined);
    try {
      setProof(await proven(receipt, () => setEarly(true), gone));
    } catch (error) {
      const unknown = error instanceof ApiError && error.unknown;
      setProblem(unknown ? "网络异常，暂时无法查验。您的票已收到，请稍后重试。" : errorMessage(error));
    } finally {
      setBusy(false);
      setEarly(false);
    }
  };

  if (!proof) {
    return (
      <>
        <p className="r-hidden" role="status">
          {early ? "等待系统确认" : ""}
        </p>
        {early && <p className="r-ok">系统每分钟确认一次投票记录，确认后自动显示结果，请稍候。</p>}
        {problem && <Problem>{problem}</Problem>}
        <button type="button" className="r-button" disabled={busy} onClick={() => void look()}>
          {early ? "等待系统确认…" : busy ? "正在查验…" : "查验表决票"}
        </button>
      </>
    );
  }
  if (proof.leaf !== receipt.leaf) {
    return <Problem>投票记录与您的回执不一致。请保存回执，并告知组织单位。</Problem>;
  }
  return (
    <section className="r-check" aria-labelledby="check">
      <h2 id="check">查验结果</h2>
      <p role="status">
        <strong>{`您的票：${choiceLabels[receipt.choice]}，${plainMoment(receipt.at, now)} 收到`}</strong>
      </p>
      <p>{`该票为投票记录第 ${proof.index + 1} 条，与您的回执一致。`}</p>
      <details>
        <summary className="r-summary">记录原文和核验文件</summary>
        <pre>{proof.leaf}</pre>
        <button
          type="button"
          className="r-button"
          onClick={() =>
            saveText(`表决回执-${receipt.tracker}.json`, `${JSON.stringify({ receipt, proof, verifier }, null, 2)}\n`)
          }
        >
          保存核验文件
        </button>
        <p className="r-quiet">该文件供技术人员使用，无需连接本系统即可证明该票已记录。</p>
      </details>
    </section>
  );
}

/** The proof exists as soon as the record has been signed; until then it is asked for again, as long as the screen is open. */
async function proven(receipt: VoteReceipt, onEarly: () => void, gone: { current: boolean }): Promise<VoteProof> {
  for (;;) {
    try {
      return await readProof(receipt.number, receipt.tracker);
    } catch (error) {
      if (gone.current || !(error instanceof ApiError && error.status === 409)) {
        throw error;
      }
      onEarly();
      await new Promise((resolve) => window.setTimeout(resolve, askEvery));
    }
  }
}
