import { useEffect, useState } from "react";
import type { OpenedVote, VoteReceipt } from "../api/types";
import { Qr } from "../components/Qr";
import { longMoment } from "../lib/dates";
import { saveBlob } from "../lib/files";
import { channelLabels, choiceLabels, groupedCode } from "../lib/votes";
import { Check } from "./Check";
import { drawReceipt } from "./picture";
import { dropReceipt, loadReceipt } from "./receipts";
import { Problem, Screen } from "./Screen";

interface Props {
  receipt: VoteReceipt;
  /** The versions that no longer count, newest first. */
  earlier: VoteReceipt[];
  /** It has arrived just now; otherwise it was opened again. */
  fresh: boolean;
  vote: OpenedVote;
  onBack: () => void;
  onLeave: () => void;
}

/** The receipt that tells a voter that the ballot has arrived, and how to look it up later. */
export function ReceiptScreen({ receipt, earlier, fresh, vote, onBack, onLeave }: Props) {
  const [picture, setPicture] = useState<string>();
  const [problem, setProblem] = useState<string>();
  useEffect(() => () => (picture ? URL.revokeObjectURL(picture) : undefined), [picture]);

  const save = async () => {
    setProblem(undefined);
    try {
      const drawn = await drawReceipt(receipt, vote.poll.title);
      saveBlob(`表决回执-${receipt.tracker}.png`, drawn);
      setPicture(URL.createObjectURL(drawn));
    } catch {
      setProblem("本机无法保存图片，请记下回执号或拍照留存。");
    }
  };

  return (
    <Screen title={fresh ? "您的票已收到" : "您的票"}>
      <div className="r-receipt">
        <p>
          {vote.poll.title}
          <br />
          <strong>{choiceLabels[receipt.choice]}</strong>（{channelLabels[receipt.channel]}）
        </p>
        <p>{`${longMoment(receipt.at)} 收到，投票记录第 ${receipt.index + 1} 条。`}</p>
        {fresh && receipt.replaces && <p>您此前的表决票不再计入，以本次为准。</p>}
        <p>
          回执号
          <br />
          <span className="r-tracker">{groupedCode(receipt.tracker)}</span>
        </p>
        <Qr text={receipt.link} label={`查验回执 ${groupedCode(receipt.tracker)} 的二维码`} className="r-qr" />
        <p className="r-quiet">
          凭回执号可随时查验该票是否已记录。回执不含姓名，但写有您的选择，请妥善保管，不要转发他人。
        </p>
      </div>
      {vote.poll.needs_receipt && <Kept vote={vote} tracker={receipt.tracker} />}
      {problem && <Problem>{problem}</Problem>}
      <button type="button" className="r-button r-main-button" onClick={() => void save()}>
        保存回执
      </button>
      <div aria-live="polite">
        {picture && (
          <>
            <p className="r-ok">回执已保存为图片。如在相册或下载中未找到，可长按下方图片保存。</p>
            <img
              className="r-picture"
              src={picture}
              alt={`回执图片：${choiceLabels[receipt.choice]}，回执号 ${groupedCode(receipt.tracker)}`}
            />
          </>
        )}
      </div>
      <Check key={receipt.tracker} receipt={receipt} verifier={vote.verifier} now={vote.now} />
      {earlier.length > 0 && <Earlier receipts={earlier} />}
      <button type="button" className="r-button" onClick={onBack}>
        {fresh && vote.poll.revisable ? "返回，更改选择" : "返回"}
      </button>
      <button type="button" className="r-button" onClick={onLeave}>
        完成并退出
      </button>
    </Screen>
  );
}

/** Says whether this phone remembers the receipt, and lets a voter remove it from somebody else's phone. */
function Kept({ vote, tracker }: { vote: OpenedVote; tracker: string }) {
  const [isKept, setKept] = useState(() => loadReceipt(vote) === tracker);
  const use = vote.poll.revisable ? "查看或更改" : "查看";
  if (!isKept) {
    return <p role="status">{`本机未留存回执。${use}该票时须输入回执号，请抄写或保存。`}</p>;
  }
  const drop = () => {
    dropReceipt(vote);
    setKept(false);
  };
  return (
    <>
      <p>{`本机已保存回执，再次扫码即可${use}。更换手机后须输入回执号。如借用他人手机，请清除回执。`}</p>
      <button type="button" className="r-button" onClick={drop}>
        清除本机回执
      </button>
    </>
  );
}

/** The versions that a later one has replaced: they stay in the ledger, and are not counted. */
function Earlier({ receipts }: { receipts: VoteReceipt[] }) {
  const left = (receipts[receipts.length - 1]?.n ?? 1) - 1;
  return (
    <section aria-labelledby="earlier">
      <h2 id="earlier">此前的表决票</h2>
      <ul className="r-lines">
        {receipts.map((r) => (
          <li key={r.n}>
            {longMoment(r.at)}：{choiceLabels[r.choice]}（{channelLabels[r.channel]}）
            <br />
            回执号 <span className="r-code">{groupedCode(r.tracker)}</span>
            <br />
            已被新票取代，不计票
          </li>
        ))}
      </ul>
      {left > 0 && <p className="r-quiet">{`更早的 ${left} 次表决未列出，均不计票。`}</p>}
    </section>
  );
}
