import { App, Button } from "antd";
import { errorMessage } from "../../api/errors";
import type { CaseDetail } from "../../api/types";
import { ChangedValues } from "../../components/ChangedValues";
import { Loaded } from "../../components/Loaded";
import { FileList } from "../../components/Uploads";
import { isOpen } from "../../lib/answers";
import { moment } from "../../lib/dates";
import { postTitle } from "../../lib/names";
import { confirmationStage } from "../../lib/stages";
import { useCorrections, useWithdrawal } from "./api";
import { Consequences } from "./Consequences";

/** The correction that waits for its confirmation, if the case has one: its values, its reason, and who is awaited. */
export function PendingCorrection({ detail }: { detail: CaseDetail }) {
  return detail.case.correction ? <Proposal detail={detail} /> : null;
}

function Proposal({ detail }: { detail: CaseDetail }) {
  const { message } = App.useApp();
  const { number, correction } = detail.case;
  const query = useCorrections(number);
  const withdrawal = useWithdrawal(number);
  const awaited = detail.tasks
    .filter((t) => t.stage === confirmationStage && isOpen(t))
    .map((t) => postTitle(t.holder));
  const isDay = Boolean(correction?.task); // an answer waits for the confirmation of its earlier day
  const title = isDay ? "办理日期待确认" : "更正待确认";
  const meanwhile = correction?.holds ? "更正经确认后生效，确认前其他待办暂停办理。" : "更正经确认后生效。";
  const withdraw = (proposal: number) =>
    withdrawal.mutateAsync(proposal).then(
      () => message.success("已撤回，内容不变"),
      (error) => message.warning(errorMessage(error), 6),
    );
  return (
    <section className="corrections" aria-label={title}>
      <h3>{title}</h3>
      <Loaded query={query} rows={2}>
        {({ pending }) =>
          pending && (
            <>
              {pending.keeps_waiting && (
                <p>
                  <span className="tag tag-yellow">正在等待确认结果</span> {pending.keeps_waiting.join("；")}
                </p>
              )}
              {!pending.follows?.ok && <ChangedValues changes={pending.changes} />}
              {pending.follows && <Consequences preview={pending.follows} unchosen={[]} onChoose={() => {}} />}
              {pending.changes.length === 0 && <p>更正涉及保密字段：{correction?.titles.join("、")}。</p>}
              <p className="pre">原因：{pending.reason}</p>
              {pending.attachments && <FileList files={pending.attachments} />}
              <p className="muted">
                {pending.by} {moment(pending.at)} 提出{awaited.length > 0 && `，待${awaited.join("、")}确认`}。
                {isDay ? "确认后，本环节方视为办理完成。" : meanwhile}
              </p>
              {pending.may_withdraw && (
                <p>
                  <Button loading={withdrawal.isPending} onClick={() => void withdraw(pending.seq)}>
                    {isDay ? "撤回并重新办理" : "撤回更正"}
                  </Button>
                </p>
              )}
            </>
          )
        }
      </Loaded>
    </section>
  );
}
