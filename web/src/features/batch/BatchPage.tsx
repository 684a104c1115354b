import { Alert, App, Button, Progress } from "antd";
import { useState } from "react";
import { useParams } from "react-router";
import { errorMessage } from "../../api/errors";
import type { Batch } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { PageHead, Trail } from "../../components/PageHead";
import { Pair } from "../../components/Pair";
import { ReasonForm } from "../../components/ReasonForm";
import { moment } from "../../lib/dates";
import { useBatch, useBatchAction } from "./api";
import { BatchItems } from "./BatchItems";
import { batchStates, formatCounts, historyLabels, progress } from "./batch";
import "../ops/ops.css";
import "./batch.css";

/**
 * The page of a batch, which applies one operator action to many cases. It shows the plan or result for each case, and
 * the buttons that start and stop the batch.
 */
export function Component() {
  const { id = "" } = useParams();
  const query = useBatch(id);
  return (
    <div className="page">
      <PageHead
        trail={<Trail links={{ "/ops": "运行监控", "/ops/batches": "批量处置" }} />}
        title={query.data ? `批量${query.data.label}` : "批量处置"}
      />
      <Loaded query={query} rows={8}>
        {(batch) => (
          <>
            <Head of={batch} />
            <BatchItems batch={batch} />
            <History of={batch} />
          </>
        )}
      </Loaded>
    </div>
  );
}

function Head({ of: b }: { of: Batch }) {
  const [word, tone] = batchStates[b.state];
  return (
    <section className="panel panel-pad stack" aria-labelledby="batch-what">
      <h2 id="batch-what">
        {b.state === "draft" ? "预演" : "执行"} <span className={`tag tag-${tone}`}>{word}</span>
      </h2>
      <dl className="pairs">
        <Pair label="范围">{b.chosen}，选定后不再增减</Pair>
        {b.details && <Pair label="内容">{b.details}</Pair>}
        <Pair label="理由" className="pre">
          {b.reason}
        </Pair>
        {b.runner_name && <Pair label="执行人">{b.runner_name}</Pair>}
      </dl>
      {b.state !== "draft" && (
        <Progress
          percent={progress(b.counts)}
          status={b.state === "running" ? "active" : "normal"}
          strokeColor="#12565c"
          aria-label="执行进度"
        />
      )}
      <p className="num" role="status">
        {formatCounts(b.counts)}
        {b.state === "draft" && "。尚未执行任何操作。"}
      </p>
      {b.why && <Alert type="warning" showIcon title={`已自动停止：${b.why}`} />}
      {b.second && !b.confirmer && b.state === "draft" && (
        <Alert type="info" showIcon title="该操作不可撤销，须经另一名运行监控或督查人员复核后执行。" />
      )}
      <Buttons of={b} />
    </section>
  );
}

function Buttons({ of: b }: { of: Batch }) {
  const action = useBatchAction(b);
  const { modal } = App.useApp();
  const go = async (what: "run" | "stop" | "resume") => {
    try {
      await action.mutateAsync({ what });
    } catch {
      // The alert below says what happened, and the page shows how it stands now.
    }
  };
  const run = () =>
    modal.confirm({
      title: `${b.label} ${b.counts.planned} 件？`,
      content: b.second ? "执行后无法恢复。" : "处置将以您的名义记入各办件的办理记录，可随时停止。",
      okText: "开始执行",
      okButtonProps: { danger: b.second },
      cancelText: "暂不执行",
      onOk: () => go("run"),
    });
  const { may } = b;
  return (
    <>
      {action.error && !may.confirm && <Alert type="warning" showIcon title={errorMessage(action.error)} />}
      {(may.run || may.stop || may.resume) && (
        <div className="row">
          {may.run && (
            <Button type="primary" danger={b.second} onClick={run} loading={action.isPending}>
              开始执行 {b.counts.planned} 件
            </Button>
          )}
          {may.stop && (
            <Button onClick={() => go("stop")} loading={action.isPending}>
              停止
            </Button>
          )}
          {may.resume && (
            <Button type="primary" onClick={() => go("resume")} loading={action.isPending}>
              继续执行
            </Button>
          )}
        </div>
      )}
      {may.confirm && <ConfirmForm of={b} action={action} />}
    </>
  );
}

function ConfirmForm({ of: b, action }: { of: Batch; action: ReturnType<typeof useBatchAction> }) {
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
        {b.by_name}提出对 {b.counts.planned} 件办件「{b.label}」。您同意后，由提出人或其他工作人员开始执行。
      </p>
    </ReasonForm>
  );
}

function History({ of: b }: { of: Batch }) {
  return (
    <section className="panel panel-pad stack" aria-labelledby="batch-history">
      <h2 id="batch-history">处置记录</h2>
      <ol className="incident-history">
        {[...b.history].reverse().map((e, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines of a history have no other name
          <li key={b.history.length - i}>
            <span className="muted num">{moment(e.at)}</span>
            <span className="pre">
              <strong>{e.by_name || "系统"}</strong> {historyLabels[e.what] ?? e.what}
              {e.text && `：${e.text}`}
            </span>
          </li>
        ))}
      </ol>
    </section>
  );
}
