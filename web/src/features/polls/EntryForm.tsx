import { useQueryClient } from "@tanstack/react-query";
import { Alert, Button, type InputRef } from "antd";
import { type ReactNode, type Ref, useImperativeHandle, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { idempotent } from "../../api/client";
import type { Poll } from "../../api/types";
import { InputField } from "../../components/InputField";
import { PlainForm } from "../../components/PlainForm";
import { unfinishedUpload } from "../../components/Uploads";
import { voterNumber } from "../../lib/votes";
import { ChoiceKeys } from "./ChoiceKeys";
import { HomeAddress, homeQuery } from "./DoorHomes";
import { PaperExtras } from "./PaperExtras";
import {
  blankPaper,
  canReplace,
  type Details,
  type Entry,
  entryOf,
  hasExtras,
  isBlank,
  type Paper,
  withDetails,
  withNumber,
  withOwner,
} from "./paperEntry";
import { spoiledHint } from "./uncounted";
import { type EntryFeedback, type Refusal, refusalTitle, useEntryQueue } from "./useEntryQueue";

const formInUse = "表单中有未提交的表决票，请先提交或清空票号。";

/** What the form needs to know of a vote. */
export type EntryPoll = Pick<Poll, "number" | "proxies" | "entering" | "needs_receipt" | "spoiled_abstains">;

/** The handle with which a parent starts the entry for one voter. */
export interface EntryFormHandle {
  take: (voter: string) => void;
}

interface Props<R> {
  ref?: Ref<EntryFormHandle> | undefined;
  poll: EntryPoll;
  name: string;
  title: string;
  hint: string;
  action: string;
  /** Each ballot needs a photo of its signed sheet. */
  needsPhoto?: boolean;
  /** What the children still need, in words. */
  missing?: string[];
  send: (entry: Entry, header: ReturnType<typeof idempotent>) => Promise<R>;
  /** Says what became of an entry. */
  done: (entry: Entry, result: R) => EntryFeedback;
  /** Fields that stay the same from one ballot to the next. */
  children?: ReactNode;
}

/**
 * The form for entering ballots in sequence: number, Enter, choice, Enter. The next ballot begins at once, so that no key
 * that is pressed before the server has answered reaches the one before.
 */
export function EntryForm<R>(props: Props<R>) {
  const { ref, poll, name, title, hint, action, needsPhoto, missing = [], send, done, children } = props;
  const client = useQueryClient();
  const [paper, setPaper] = useState(() => blankPaper());
  const [uploading, setUploading] = useState(false);
  const [problem, setProblem] = useState<string>();
  const number = useRef<InputRef>(null);
  const choices = useRef<{ focus: () => void }>(null);

  const begin = (next: Paper) => {
    setPaper(next);
    setProblem(undefined);
  };

  // The number is selected, so that typing the next one replaces the whole ballot.
  const takeBack = (refused: Paper) => {
    flushSync(() => begin(refused));
    number.current?.input?.setSelectionRange(0, refused.number.length);
  };
  const queue = useEntryQueue(poll.number, name, (refused) => {
    if (isBlank(paper) && !uploading) {
      takeBack(refused);
    }
  });

  const refusedPapers = queue.refusals.flatMap((refusal) => refusal.paper ?? []);
  const isFree = canReplace(paper, refusedPapers) && !uploading;
  useImperativeHandle(ref, () => ({
    take: (voter) => {
      if (isFree) {
        flushSync(() => begin(withOwner(blankPaper(voter))));
        choices.current?.focus();
      } else {
        setProblem(formInUse);
        number.current?.focus();
      }
    },
  }));

  const change = (details: Partial<Details>) => setPaper((now) => withDetails(now, paper.id, details));
  const changeNumber = (text: string) => {
    const next = withNumber(paper, text);
    setPaper(next);
    if (next.id !== paper.id) {
      const losesExtras = hasExtras(paper) || uploading;
      setProblem(losesExtras ? `票号已更改，为 ${paper.owner} 号填写的内容和附件已清空。` : undefined);
    }
  };

  const enter = async (entry: Entry, key: string): Promise<EntryFeedback> => {
    const home = client.ensureQueryData(homeQuery(poll.number, entry.voter)).catch(() => undefined);
    const feedback = done(entry, await send(entry, idempotent(key)));
    const address = (await home)?.items[0]?.address;
    return address ? { ...feedback, text: `${feedback.text}（${address}）` } : feedback;
  };

  const submit = () => {
    const voter = voterNumber(paper.number);
    const { choice } = paper;
    const lacksPhoto = needsPhoto && paper.photos.length === 0;
    const wanting = [
      !voter && "票号",
      !choice && "表决意见（按 1、2 或 3）",
      lacksPhoto && "已签名表决票的照片",
      ...missing,
    ];
    if (wanting.some(Boolean) || !choice) {
      setProblem(`请补充：${wanting.filter(Boolean).join("、")}。`);
      if (!voter) {
        number.current?.focus();
      } else if (!choice) {
        choices.current?.focus();
      }
      return;
    }

    const entry = entryOf(paper, choice);
    queue.add(withOwner(paper), () => enter(entry, paper.key));
    begin(blankPaper());
    number.current?.focus();
  };

  return (
    <section className="panel panel-pad stack" aria-labelledby={`${name}-title`}>
      <h2 id={`${name}-title`}>{title}</h2>
      <p className="muted" id={`${name}-hint`}>
        {hint}
        {spoiledHint(poll.spoiled_abstains)}
      </p>
      <PlainForm className="stack" onSubmit={submit}>
        <InputField
          label="票号"
          ref={number}
          value={paper.number}
          inputMode="numeric"
          autoComplete="off"
          maxLength={60}
          aria-describedby={`${name}-hint`}
          onChange={changeNumber}
          onBlur={() => setPaper(withOwner)}
          onKeyDown={(e) => {
            // Enter in the number never sends, because the clerk presses the key of the choice next.
            if (e.key === "Enter") {
              e.preventDefault();
              if (paper.number.trim()) {
                choices.current?.focus();
              }
            }
          }}
        />
        {paper.owner && <HomeAddress number={poll.number} voter={paper.owner} />}
        <ChoiceKeys name={name} ref={choices} value={paper.choice} onChange={(choice) => change({ choice })} />
        {children}
        <PaperExtras
          key={paper.id}
          name={name}
          poll={poll}
          paper={paper}
          needsPhoto={needsPhoto}
          hasVoted={queue.refusals.some((refusal) => refusal.paper?.id === paper.id && refusal.hasVoted)}
          onChange={change}
          onBusy={setUploading}
        />
        {problem && <Alert type="warning" showIcon role="alert" title={problem} />}
        {queue.refusals.map((refusal) => (
          <RefusalAlert
            key={refusal.voter}
            refusal={refusal}
            isInForm={refusal.paper?.id === paper.id}
            isFormFree={isFree}
            onTakeBack={takeBack}
            onDismiss={() => queue.dismiss(refusal.voter)}
          />
        ))}
        <Button type="primary" htmlType="submit" disabled={uploading}>
          {action}
        </Button>
        {uploading && <p className="file-problem">{unfinishedUpload}。</p>}
      </PlainForm>
      <ul className="said" aria-live="polite" aria-label="最近录入记录">
        {queue.waiting > 0 && (
          <li className={queue.isOffline ? "said-bad" : undefined}>
            {queue.isOffline
              ? `网络已断开，${queue.waiting} 张表决票尚未提交。网络恢复后将自动提交，请勿关闭页面`
              : `正在提交 ${queue.waiting} 张…`}
          </li>
        )}
        {queue.said.map((line) => (
          <li key={line.id} className={line.good ? undefined : "said-bad"}>
            {line.text}
          </li>
        ))}
      </ul>
    </section>
  );
}

interface RefusalProps {
  refusal: Refusal;
  isInForm: boolean;
  isFormFree: boolean;
  onTakeBack: (paper: Paper) => void;
  onDismiss: () => void;
}

function RefusalAlert({ refusal, isInForm, isFormFree, onTakeBack, onDismiss }: RefusalProps) {
  const { paper, why } = refusal;
  return (
    <Alert
      type="warning"
      showIcon
      role="alert"
      title={refusalTitle(refusal)}
      description={
        <>
          <p>{why}</p>
          {!isInForm && (
            <div className="row">
              {paper ? (
                <Button size="small" disabled={!isFormFree} onClick={() => onTakeBack(paper)}>
                  重新编辑该票
                </Button>
              ) : (
                <span>请核对原票，必要时重新录入。</span>
              )}
              <Button size="small" onClick={onDismiss}>
                关闭提示
              </Button>
              {paper && !isFormFree && <span className="muted">{formInUse}</span>}
            </div>
          )}
        </>
      }
    />
  );
}
