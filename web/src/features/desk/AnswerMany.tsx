import { useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Modal } from "antd";
import { useRef, useState } from "react";
import { idempotent } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { ActionOffer, TaskRow } from "../../api/types";
import { refresh } from "../../app/live";
import { newKey } from "../../lib/ids";
import { OpinionBox } from "../act/OpinionBox";
import { sendAction } from "../act/useAct";
import { bulkAnswersOf, sharedAnswers } from "./tasks";

interface Props {
  chosen: TaskRow[];
  /** Other tasks that could get the same answer. */
  alike: TaskRow[];
  onChoose: (rows: TaskRow[]) => void;
}

/** What can be done with the ticked tasks. */
export function AnswerMany({ chosen, alike, onChoose }: Props) {
  const [answer, setAnswer] = useState<ActionOffer>();
  const answers = sharedAnswers(chosen);
  return (
    <section className="many" aria-label="一起办理">
      <strong className="num">已选 {chosen.length} 件</strong>
      {answers.length === 0 && <span className="muted">环节不同，不能一起办理</span>}
      {answers.map((a) => (
        <Button key={a.answer} type="primary" size="small" onClick={() => setAnswer(a)}>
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
      {answer && <Confirm answer={answer} rows={chosen} onClose={() => setAnswer(undefined)} onLeft={onChoose} />}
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

/** Gives each matter its answer, one after the other: each is a decision of its own, and one that fails stops none of the others. */
function Confirm({ answer, rows, onClose, onLeft }: ConfirmProps) {
  const client = useQueryClient();
  const { message } = App.useApp();
  const [opinion, setOpinion] = useState("");
  const [done, setDone] = useState<number>();
  const [failed, setFailed] = useState<{ row: TaskRow; why: string }[]>([]);
  const keys = useRef(new Map<string, string>());
  const header = (content: string) => {
    const key = keys.current.get(content) ?? newKey();
    keys.current.set(content, key);
    return idempotent(key);
  };

  const send = async () => {
    const wrong: typeof failed = [];
    const said = opinion.trim();
    setFailed([]);
    for (const [i, row] of rows.entries()) {
      setDone(i);
      const offer = bulkAnswersOf(row).find((a) => a.answer === answer.answer);
      try {
        if (offer) {
          await sendAction(
            row.task.case,
            offer,
            { opinion: said },
            header(`${row.task.id} ${answer.answer} ${said}`),
            () => {},
          );
        }
      } catch (error) {
        wrong.push({ row, why: errorMessage(error) });
      }
    }
    setDone(undefined);
    refresh(
      client,
      rows.map((r) => r.task.case),
    );
    if (rows.length > wrong.length) {
      message.success(`已办理 ${rows.length - wrong.length} 件：${answer.label}`);
    }
    onLeft(wrong.map((w) => w.row));
    setFailed(wrong);
    if (wrong.length === 0) {
      onClose();
    }
  };
  const busy = done !== undefined;
  return (
    <Modal
      open
      title={`${answer.label}：${rows.length} 件`}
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
    >
      <div className="act">
        {failed.length > 0 && (
          <Alert
            type="warning"
            showIcon
            title={`${failed.length} 件没有办成，其余已办理。`}
            description={failed.map((f) => (
              <p key={f.row.task.id}>
                {f.row.task.case_title}：{f.why}
              </p>
            ))}
          />
        )}
        <ol className="many-list">
          {rows.map(({ task }) => (
            <li key={task.id}>
              {task.case_title} <span className="muted">{task.applicant}</span>
            </li>
          ))}
        </ol>
        <OpinionBox offer={answer} value={opinion} onChange={setOpinion} required={false} />
        <p className="muted">每件分别记入经过，意见相同。{answer.next}</p>
      </div>
    </Modal>
  );
}
