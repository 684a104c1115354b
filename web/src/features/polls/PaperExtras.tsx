import { useEffect, useState } from "react";
import type { Poll } from "../../api/types";
import { InputField } from "../../components/InputField";
import { Uploads } from "../../components/Uploads";
import type { Details, Paper } from "./paperEntry";

interface Props {
  name: string;
  poll: Pick<Poll, "proxies" | "entering" | "needs_receipt">;
  paper: Paper;
  needsPhoto?: boolean;
  /** The server has said that the voter has a ballot already. */
  hasVoted: boolean;
  onChange: (details: Partial<Details>) => void;
  onBusy: (busy: boolean) => void;
}

/** The fields of one ballot beside its number and choice: photos, proxy, signed list and time of receipt. */
export function PaperExtras({ name, poll, paper, needsPhoto, hasVoted, onChange, onBusy }: Props) {
  const [busyPhotos, setBusyPhotos] = useState(false);
  const [busyMandate, setBusyMandate] = useState(false);
  const [busyList, setBusyList] = useState(false);
  const busy = busyPhotos || busyMandate || busyList;
  useEffect(() => onBusy(busy), [busy, onBusy]);

  return (
    <>
      {needsPhoto && (
        <div>
          <p id={`${name}-photo`}>已签名表决票的照片</p>
          <Uploads
            value={paper.photos}
            onChange={(photos) => onChange({ photos })}
            onBusy={setBusyPhotos}
            labelledBy={`${name}-photo`}
          />
        </div>
      )}
      {poll.proxies > 0 && (
        <details open={paper.proxy.trim() || paper.mandate.length > 0 ? true : undefined}>
          <summary>受托代投</summary>
          <div className="stack details-body">
            <InputField
              label={`受托人（票号或姓名），每人最多代投 ${poll.proxies} 票`}
              value={paper.proxy}
              maxLength={50}
              onChange={(proxy) => onChange({ proxy })}
            />
            <div>
              <p id={`${name}-mandate`}>委托书</p>
              <Uploads
                value={paper.mandate}
                onChange={(mandate) => onChange({ mandate })}
                onBusy={setBusyMandate}
                labelledBy={`${name}-mandate`}
              />
            </div>
          </div>
        </details>
      )}
      {!poll.needs_receipt && (
        <details open={hasVoted || paper.signedList.length > 0 ? true : undefined}>
          <summary>以纸质票替代网上票</summary>
          <div className="details-body">
            <p id={`${name}-list`}>签字清单（由表决人签字确认以纸质票为准）</p>
            <Uploads
              value={paper.signedList}
              onChange={(files) => onChange({ signedList: files.slice(-1) })}
              onBusy={setBusyList}
              labelledBy={`${name}-list`}
            />
          </div>
        </details>
      )}
      {poll.entering && (
        <details>
          <summary>收票时间：{paper.received ? paper.received.replace("T", " ") : "截止前"}</summary>
          <div className="details-body">
            <InputField
              label="票面记载的收票时间（选填）"
              type="datetime-local"
              value={paper.received}
              onChange={(received) => onChange({ received })}
            />
          </div>
        </details>
      )}
    </>
  );
}
