import { Alert } from "antd";
import { useState } from "react";
import type { Board } from "../../api/types";
import { PublicMark } from "../../components/PublicMark";
import { ReasonForm } from "../../components/ReasonForm";
import { moment } from "../../lib/dates";
import { resume, usePollWrite } from "./api";

/**
 * Shows which entries of a poll's ballot log (its ledger) are missing after a restore from an older backup, and the
 * decision to continue without them.
 */
export function Gaps({ board }: { board: Board }) {
  return (
    <>
      {board.gaps?.map((gap) =>
        gap.decided ? (
          <Alert
            key={gap.note}
            type="info"
            showIcon
            title={`${moment(gap.found)} 从备份恢复，${gap.text}。${gap.by} 决定继续收票：${gap.reason}`}
          />
        ) : (
          <Alert
            key={gap.note}
            type="error"
            showIcon
            title={`已停止收票：${gap.text}`}
            description={
              <div className="stack">
                <p>
                  当前数据来自较早的备份：{moment(gap.signed)} 签名的记录已缺失，相应回执无法查询。
                  请先尝试从较新的备份恢复；确实无法恢复的，再决定是否继续收票。
                </p>
                {board.may.resume ? <Resume number={board.poll.number} /> : <p>由系统管理员决定。</p>}
              </div>
            }
          />
        ),
      )}
    </>
  );
}

function Resume({ number }: { number: string }) {
  const [reason, setReason] = useState("");
  const write = usePollWrite(number, (text: string) => resume(number, text));
  return (
    <ReasonForm
      id="resume-reason"
      className="stack"
      value={reason}
      onChange={setReason}
      placeholder="例如：服务器硬盘损坏，10 月 8 日后的备份均无法读取；已逐户通知重新投票"
      missing={reason.trim() ? [] : ["请填写理由"]}
      mutation={write}
      submit="确认缺失并继续收票"
      danger
      note={<PublicMark parts="理由" />}
      onSend={() => write.mutateAsync(reason.trim())}
    />
  );
}
