import { useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Modal } from "antd";
import { useState } from "react";
import type { ActionOffer, TaskRow } from "../../api/types";
import { keyedSender } from "../../api/useIdempotencyKey";
import { refresh } from "../../app/live";
import { sendAction } from "../../components/useAct";
import { OpinionBox } from "../act/OpinionBox";
import { answerEach, type Refused, sharedAnswers } from "./tasks";

interface Props {
  /** The rows as they were when they were ticked. */
  ticked: TaskRow[];
  /** Those of them that are still on the desk. */
  chosen: TaskRow[];
  /** Other tasks that could get the same answer. */
  alike: TaskRow[];
  onChoose: (rows: TaskRow[]) => void;
}

/** Lets the user give the same answer to all the tasks that are ticked in the list. */
export function AnswerMany({ ticked, chosen, alike, onChoose }: Props) {
  // The dialog keeps the rows that it was opened with, even if colleagues finish some of them meanwhile.
  const [batch, setBatch] = useState<{ answer: ActionOffer; rows: TaskRow[] }>();
  return (
    <>
      {ticked.length > 0 && (
        <Bar
          ticked={ticked}
          chosen={chosen}
          alike={alike}
          onChoose={onChoose}
          onAnswer={(answer) => setBatch({ answer, rows: ticked })}
        />
      )}
      {batch && (
        <Confirm answer={batch.answer} rows={batch.rows} onClose={() => setBatch(undefined)} onLeft={onChoose} />
      )}
    </>
  );
}

function Bar({ ticked, chosen, alike, onChoose, onAnswer }: Props & { onAnswer: (answer: ActionOffer) => void }) {
  const answers = sharedAnswers(chosen);
  const gone = ticked.length - chosen.length;
  return (
    <section className="many" aria-label="批量办理">
      <strong className="num">已选 {chosen.length} 件</strong>
      {gone > 0 && <span className="muted">另有 {gone} 件已办理或已转出</span>}
      {answers.length === 0 && chosen.length > 0 && <span className="muted">环节不同，无法批量办理</span>}
      {answers.map((a) => (
        <Button key={a.answer} type="primary" size="small" onClick={() => onAnswer(a)}>
          {a.label}
        </Button>
      ))}
      <span className="grow" />
      {alike.length > chosen.length && answers.length > 0 && (
        <Button type="link" size="small" onClick={() => onChoose(alike)}>
          选择同一环节的 {alike.length} 件
        </Button>
      )}
      <Button type="link" size="small" onClick={() => onChoose([])}>
        取消选择
      </Button>
    </section>
  );
}

interface ConfirmProps {
  answer: ActionOffer;
  rows: TaskRow[];
  onClose: () => void;
  /** Gets what could not be answered. */
  onLeft: (rows: TaskRow[]) => void;
}

/** Confirms and sends the answers one by one. Each is a separate decision, so one failure does not stop the others. */
function Confirm({ answer, rows: all, onClose, onLeft }: ConfirmProps) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const [rows, setRows] = useState(all);
  const [opinion, setOpinion] = useState("");
  const [done, setDone] = useState<number>();
  const [skipped, setSkipped] = useState<Refused[]>([]);
  const [failed, setFailed] = useState<Refused[]>([]);
  const [sendOnce] = useState(keyedSender);

  const send = async () => {
    const said = opinion.trim();
    setFailed([]);
    const result = await answerEach(rows, answer.answer, (row, offer, i) => {
      setDone(i);
      return sendOnce(`${row.task.id} ${answer.answer} ${said}`, (header) =>
        sendAction(row.task.case, offer, { opinion: said }, header, () => {}),
      );
    });
    setDone(undefined);
    refresh(
      client,
      rows.map((r) => r.task.case),
    );
    if (result.done > 0) {
      message.success(`已办理 ${result.done} 件：${answer.label}`);
    }
    const left = result.failed.map((f) => f.row);
    onLeft(left);
    setRows(left);
    setFailed(result.failed);
    setSkipped([...skipped, ...result.skipped]);
    if (result.failed.length + result.skipped.length === 0) {
      onClose();
    }
  };
  const busy = done !== undefined;
  return (
    <Modal
      open
      title={`${answer.label}：${all.length} 件`}
      onCancel={onClose}
      closable={!busy}
      mask={{ closable: false }}
      cancelButtonProps={{ disabled: busy }}
      cancelText="暂不办理"
      okText={
        busy ? `正在办理第 ${done + 1} 件，共 ${rows.length} 件` : failed.length > 0 ? "重试" : `办理 ${rows.length} 件`
      }
      confirmLoading={busy}
      onOk={() => void send()}
      footer={
        rows.length === 0 ? (
          <Button type="primary" onClick={onClose}>
            知道了
          </Button>
        ) : undefined
      }
    >
      <div className="act">
        <Refusals type="info" title={`已跳过 ${skipped.length} 件，相关待办已无需您办理，意见未记录。`} of={skipped} />
        <Refusals type="warning" title={`${failed.length} 件办理失败。`} of={failed} />
        {rows.length > 0 && (
          <>
            <ol className="many-list">
              {rows.map(({ task }) => (
                <li key={task.id}>
                  {task.case_title}{" "}
                  <span className="muted">{[task.gist, task.applicant].filter(Boolean).join(" · ")}</span>
                </li>
              ))}
            </ol>
            <OpinionBox offer={answer} value={opinion} onChange={setOpinion} required={false} />
            <p className="muted">同一意见将分别记入各办件的办理记录。{answer.next}</p>
          </>
        )}
      </div>
    </Modal>
  );
}

function Refusals({ type, title, of }: { type: "info" | "warning"; title: string; of: Refused[] }) {
  const lines = of.map(({ row, why }) => (
    <p key={row.task.id}>
      {row.task.case_title}：{why}
    </p>
  ));
  return of.length > 0 && <Alert type={type} showIcon title={title} description={lines} />;
}
