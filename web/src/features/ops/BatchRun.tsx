import { Alert, App, Button, Progress } from "antd";
import { useEffect, useRef, useState } from "react";
import { errorMessage } from "../../api/errors";
import type { Batch } from "../../api/types";
import { ConfirmAs, RunAs } from "../../app/demo/ContinueAs";
import { Fold } from "../../components/Fold";
import { Pair } from "../../components/Pair";
import { ReasonForm } from "../../components/ReasonForm";
import { useOperates, useSweep } from "./api";
import { BatchItems } from "./BatchItems";
import { batchStates, formatCounts, historyLabels, progress } from "./batch";
import { useBatchAction } from "./batchApi";
import { History } from "./History";

interface Props {
  of: Batch;
  onStart?: () => void;
  /** Called when the batch has ended with every case done. */
  onSuccess?: () => void;
}

/** Shows the plan or the result for each case of a batch, with the buttons that confirm, start and stop it. */
export function BatchRun({ of: batch, onStart, onSuccess }: Props) {
  const action = useBatchAction(batch);
  useEnd(batch, onSuccess);
  const { may, counts, state } = batch;
  const [word, tone] = batchStates[state];
  const isSecondDraft = batch.second && state === "draft" && counts.planned > 0;
  const path = `/ops/batches/${encodeURIComponent(batch.id)}`;
  const history = batch.history.map((e) => ({
    ...e,
    text: [historyLabels[e.what] ?? e.what, e.text].filter(Boolean).join("："),
  }));
  return (
    <div className="stack">
      <dl className="pairs">
        <Pair label="范围">{batch.chosen}</Pair>
        {batch.details && <Pair label="内容">{batch.details}</Pair>}
        <Pair label="理由" className="pre">
          {batch.reason}
        </Pair>
      </dl>
      <p className="num" role="status">
        <span className={`tag tag-${tone}`}>{word}</span> {formatCounts(counts)}
        {state === "draft" && "。尚未执行任何操作。"}
      </p>
      {state !== "draft" && <Progress percent={progress(counts)} aria-label="执行进度" />}
      <BatchItems batch={batch} />
      {batch.why && <Alert type="warning" showIcon title={`已自动停止：${batch.why}`} />}
      {isSecondDraft && !batch.confirmer && (
        <Alert type="info" showIcon title="该操作不可撤销，须经另一名运行监控或督查人员复核后执行。" />
      )}
      {isSecondDraft && !batch.confirmer && !may.confirm && <ConfirmAs to={path} />}
      {isSecondDraft && batch.confirmer && !may.run && <RunAs login={batch.by} to={path} />}
      {action.error && !may.confirm && <Alert type="warning" showIcon title={errorMessage(action.error)} />}
      {may.confirm && <ConfirmForm of={batch} action={action} />}
      <div className="row">
        {may.run && (
          <Button
            type="primary"
            danger={batch.second}
            loading={action.isPending}
            onClick={() => action.mutate({ what: "run" }, { onSuccess: onStart })}
          >
            确认{batch.label} {counts.planned} 项
          </Button>
        )}
        {(may.stop || may.resume) && (
          <Button loading={action.isPending} onClick={() => action.mutate({ what: may.stop ? "stop" : "resume" })}>
            {may.stop ? "停止" : "继续执行"}
          </Button>
        )}
      </div>
      {history.length > 1 && (
        <Fold title="处置记录" summary={history.at(-1)?.text}>
          <History entries={history} />
        </Fold>
      )}
    </div>
  );
}

/** When a batch ends under the user's eyes, has the detectors look again, so that what it has mended leaves the table. */
function useEnd({ state, counts, label }: Batch, onSuccess?: () => void) {
  const operates = useOperates();
  const sweep = useSweep();
  const { message } = App.useApp();
  const hasEnded = useRef(state === "done");
  useEffect(() => {
    if (state !== "done" || hasEnded.current) {
      return;
    }
    hasEnded.current = true;
    if (operates) {
      sweep.mutate();
    }
    if (onSuccess && counts.done === counts.total) {
      message.success(`已${label} ${counts.done} 项`);
      onSuccess();
    }
  });
}

function ConfirmForm({ of: batch, action }: { of: Batch; action: ReturnType<typeof useBatchAction> }) {
  const [reason, setReason] = useState("");
  return (
    <ReasonForm
      id="batch-second"
      value={reason}
      onChange={setReason}
      missing={reason.trim() ? [] : ["请填写理由"]}
      mutation={action}
      submit="复核同意"
      danger
      onSend={() => action.mutateAsync({ what: "confirm", reason: reason.trim() })}
    >
      <p>
        {batch.by_name}提出对 {batch.counts.planned} 件办件「{batch.label}」。您同意后，由提出人或其他工作人员开始执行。
      </p>
    </ReasonForm>
  );
}
