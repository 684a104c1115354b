import { Alert, App, Button } from "antd";
import { lazy, type ReactNode, Suspense, useContext, useEffect, useState } from "react";
import { ApiError, errorMessage } from "../../api/errors";
import { type Preparation, refOf } from "../../api/preparations";
import type { ActionOffer, Attachment, CaseDetail, Finding } from "../../api/types";
import { features } from "../../app/features";
import { useToday } from "../../app/now";
import { Slot } from "../../app/Slot";
import { useMe } from "../../app/session";
import { PreparationNote } from "../../components/PreparationNote";
import { PublicMark } from "../../components/PublicMark";
import { Uploads, unfinishedUpload } from "../../components/Uploads";
import { type ActInput, type Happened, proposedRemedy, useAct } from "../../components/useAct";
import { stillRefused } from "../../lib/findings";
import { confirmationStage } from "../../lib/stages";
import { useIsProposalLoaded } from "../correct/api";
import { PendingCorrection } from "../correct/PendingCorrection";
import { useUploadingPapers } from "../launch/uploading";
import { useSubmitWhenChecked } from "../launch/useSubmitWhenChecked";
import { ListPreview } from "../lists/ListPreview";
import { SimilarCases } from "../lists/SimilarCases";
import { NoticePreviews } from "../notices/NoticePreviews";
import { ActionFields } from "./ActionFields";
import { AnswerChoice } from "./AnswerChoice";
import {
  defaultInput,
  describeObstacle,
  formIsOptional,
  isAttachmentOptional,
  needsOpinion,
  proposedAnswer,
  shownInput,
  takesForm,
  withoutPhrases,
} from "./actions";
import { findApproval } from "./adjacent";
import { CaseObjections } from "./CaseObjections";
import { DisputedSelect } from "./DisputedSelect";
import { DayFromForm, EarlierDay } from "./EarlierDay";
import { FiledFiles } from "./FiledFiles";
import { dayField, dayOfAnswer, dayToSend, earlierDayToSend, missingInDay } from "./happened";
import { focusField, missingIn } from "./missing";
import { OpinionBox } from "./OpinionBox";
import { OpenedByLink } from "./openedByLink";
import { draftName, forgetOpinions, useOpinionDraft } from "./opinionDraft";
import { TaskBrief } from "./TaskBrief";
import { ActingPost, CaseFiles, OtherAnswers, TaskHelp } from "./TaskContext";
import { UnsentOpinion } from "./UnsentOpinion";
import { useEditedForm } from "./useEditedForm";
import { useLinkedForm } from "./useLinkedForm";
import { useSignatures } from "./useSignatures";
import "./act.css";

// The form and its fields are a third of the console: only whoever edits an application fetches them.
const EditedForm = lazy(() => import("./EditedForm"));
const LinkedForm = lazy(() => import("./LinkedForm"));
// Few tasks can join cases, and the page that a message opens has a budget of bytes.
const Duplicates = lazy(() => import("./Duplicates"));
const ClericalTransfer = lazy(() => import("./ClericalTransfer"));

interface FormProps {
  detail: CaseDetail;
  offers: ActionOffer[];
  onDone: () => void;
  onClose: () => void;
  closeLabel?: string;
  /** The user is an assistant, and hands the answer to the task's holder. */
  preparing?: boolean;
  /** What has become of the task while the form was open. */
  outcome?: string;
  /** The user's own answer has arrived, though its reply may have been lost. */
  isAnswered?: boolean;
  /** The ways to give the task to somebody else. They stand beside the buttons. */
  handOver?: ReactNode;
  /** Shown below the answer. */
  children?: ReactNode;
}

/** The answers of one task, or one other action, with what the user must know and say. */
export function ActForm({
  detail,
  offers,
  onDone,
  onClose,
  closeLabel = "暂不办理",
  preparing,
  outcome,
  isAnswered,
  handOver,
  children,
}: FormProps) {
  const { message } = App.useApp();
  const act = useAct(detail.case.number, preparing);
  const task = detail.tasks.find((t) => t.id === offers[0]?.task);
  // As it was when the form opened: the fields below start from it.
  const [prepared] = useState(offers[0]?.action === "answer" ? task?.preparation : undefined);
  const me = useMe();
  const defined = detail.procedure.defined ?? false;
  const ownDraft = draftName(me.user.id, detail.case.number, offers[0]?.task, offers[0]?.action);
  const openDraft = ownDraft + (prepared?.at ?? "");
  const memory = useOpinionDraft(openDraft);
  const proposal =
    task?.stage === confirmationStage && offers[0]?.action === "answer" ? detail.case.correction?.seq : undefined;
  const isUnread = !useIsProposalLoaded(detail.case.number, proposal) && proposal !== undefined;
  // An opinion that was begun without an answer may be meant for a refusal.
  const proposesApproval = useContext(OpenedByLink) && !memory.text && !task?.kept;
  const [chosen, setChosen] = useState<ActionOffer | undefined>(() => {
    const allowed = offers.filter((o) => o.allowed);
    const begun = allowed.find((o) => o.answer === memory.answer);
    if (begun) {
      return begun;
    }
    if (prepared) {
      return allowed.find((o) => o.answer === prepared.content.answer);
    }
    const approval = proposesApproval ? findApproval(detail, offers) : undefined;
    return proposedAnswer(offers, task?.optional) ?? approval;
  });
  // Whoever decides keeps the case in view, also with an answer that opens the form.
  const decides = !defined && formIsOptional(offers);
  // The fields of a stage can be filled in before its answer is chosen.
  const hasForm = !decides && offers.some(takesForm);
  const editsForm = chosen ? (chosen.needs.form ?? false) : hasForm;
  const linking = offers.find((o) => o.allowed && o.needs.opens);
  const today = useToday();
  const [typedDay, setTypedDay] = useState(() => preparedDay(prepared));
  const [checkedDay, setCheckedDay] = useState<string>();
  // A decision's form is checked from the start, so that its proposed values are there when an answer is chosen.
  const edited = useEditedForm(detail, task, editsForm || decides, checkedDay, decides ? chosen?.answer : undefined);
  const needs = chosen?.needs;
  const realDay = dayOfAnswer(needs, task, edited.form, typedDay, today);
  const happened = needs && earlierDayToSend(needs, realDay, today);
  // The check follows only a day that was entered. Another day drops the proposed ones, which would then come and go.
  // It does so before the answer is chosen, so that choosing it changes no proposed value.
  const dated = needs ?? offers.find((offer) => dayField(offer.needs))?.needs;
  const entered = dated && earlierDayToSend(dated, dayOfAnswer(dated, task, edited.entered, typedDay, today), today);
  if (entered?.day !== checkedDay) {
    setCheckedDay(entered?.day);
  }
  const opens = (chosen ?? linking)?.needs.opens;
  const linked = useLinkedForm(task?.id, opens);
  const further = useSignatures(detail, task, preparing || prepared || happened ? undefined : chosen, linked);
  const written = prepared && { opinion: prepared.content.opinion, attachments: prepared.attachments };
  const kept = offers[0]?.action === "answer" ? (task?.kept ?? written) : undefined;
  const [opinion, setOpinion] = useState(memory.text || (kept?.opinion ?? ""));
  const [phrases, setPhrases] = useState(memory.phrases);
  const choose = (offer: ActionOffer) => {
    setChosen(offer);
    setOpinion(withoutPhrases(opinion, phrases));
    setPhrases([]);
  };
  const [files, setFiles] = useState<Attachment[]>(memory.files.length > 0 ? memory.files : (kept?.attachments ?? []));
  const [input, setInput] = useState<ActInput>(() =>
    chosen ? { ...defaultInput(chosen), ...preparedInput(prepared) } : {},
  );
  const [tried, setTried] = useState(false);
  const [attaching, setUploading] = useState(false);
  const uploading = useUploadingPapers() || attaching;

  // An assistant's text is the user's only once it is changed.
  const own = opinion === written?.opinion && chosen?.answer === prepared?.content.answer ? "" : opinion;
  const keepsChoice = decides && editsForm && chosen?.answer !== "agree"; // the task page hands such an answer over to the console
  useEffect(
    () => memory.keep(own, files, chosen?.answer, keepsChoice, phrases),
    [own, files, chosen, keepsChoice, phrases, memory],
  );
  const isProposed = Boolean(chosen && proposedRemedy(chosen));
  const missing = chosen
    ? [
        ...(editsForm && edited.judged ? blocksOf(edited.findings) : []),
        ...(opens && linked.judged ? blocksOf(linked.findings) : []),
        ...missingIn(chosen, { ...input, opinion }, files.length),
        ...missingInDay(chosen.needs, realDay, today),
      ]
    : [{ field: "answers", text: "请选择办理结果" }];

  const isRestoring = opens ? linked.isRestoring : editsForm && edited.isRestoring;
  const submit = async () => {
    if (isUnread || isRestoring) {
      return;
    }
    setTried(true);
    if (!chosen || missing[0]) {
      focusField(missing[0]?.field ?? "answers");
      return;
    }
    if (uploading || further.isPending) {
      return;
    }
    try {
      const result = await act.mutateAsync({
        offer: chosen,
        input: {
          ...shownInput(chosen, input),
          opinion: opinion.trim(),
          files: files.map((f) => f.id),
          form: opens ? linked.sent : editsForm ? edited.sent : undefined,
          happened: dayToSend(chosen.needs, realDay, today),
          preparation: prepared && !preparing ? refOf(prepared) : undefined,
        },
      });
      memory.forget();
      forgetOpinions(ownDraft);
      edited.forget();
      linked.forget();
      const waits = happened && result?.case?.correction?.task === task?.id;
      const done = waits ? "已提交，待上级确认办理日期" : `已办理：${chosen.label.replace(/…$/, "")}`;
      if (further.count > 0) {
        await further.send(opinion.trim());
      } else if (isProposed) {
        message.success("已提交，待另一名工作人员复核后执行");
      } else {
        message.success(preparing ? `已交${task?.holder.role_name}签发` : done);
      }
      onDone();
    } catch {
      // The alert below says what happened; the text stays where it is.
    }
  };
  const isChecked = !(opens ? linked.isChecking : editsForm && edited.isChecking);
  const press = useSubmitWhenChecked({
    content: [chosen?.answer, linked.sent, edited.sent],
    judged: isChecked,
    ready: isChecked,
    send: submit,
  });
  if (isAnswered && !act.isPending && !act.isSuccess) {
    return (
      <div className="stack">
        <Alert type="success" showIcon title={outcome} />
        {children || <Button onClick={onClose}>关闭</Button>}
      </div>
    );
  }
  const held = act.error instanceof ApiError ? act.error.fields : [];
  const refused = stillRefused(held, act.variables?.input.form, (opens ? linked.sent : edited.sent) ?? {});
  const mended = held.length > 0 && refused.length === 0;
  const isAnswer = offers[0]?.action === "answer";
  const stage = detail.tasks.find((t) => t.id === offers[0]?.task)?.stage;
  // Whoever confirms a correction decides on that alone, and needs nothing of what the stages of the procedure show.
  const confirms = isAnswer && stage === confirmationStage;
  const atStage = isAnswer && !confirms;
  const informs = atStage && (defined || !hasForm);
  // The opinion can be begun before the answer is chosen.
  const opinionOf = chosen ?? (offers[0] && { ...offers[0], answer: undefined });
  const ownLabel = (offer: ActionOffer) => (further.count > 0 ? further.label : (offer.button ?? offer.label));
  const labelOf = (offer: ActionOffer) => {
    if (isProposed) {
      return "提交复核";
    }
    return preparing ? `交${task?.holder.role_name}签发` : ownLabel(offer);
  };
  const obstacle = isAnswer ? describeObstacle(offers) : undefined;
  const form = editsForm && (
    <Suspense fallback={<p className="muted">正在打开申请表…</p>}>
      <EditedForm
        detail={detail}
        disputed={task?.asked?.disputed ?? []}
        ui={edited.ui}
        form={edited.form}
        onChange={edited.setForm}
        findings={edited.findings}
        marks={edited.marks}
        offered={edited.offered}
        outdated={edited.outdated}
        keptDays={edited.keptDays}
        refused={refused}
        tried={tried}
      />
    </Suspense>
  );
  return (
    <form
      className={isAnswer && (!hasForm || task?.asked) && !linking ? "act act-beside" : "act"}
      noValidate
      onKeyDown={(e) => {
        if (e.key === "Enter" && (e.ctrlKey || e.metaKey)) {
          e.preventDefault();
          e.currentTarget.requestSubmit();
        } else if (e.key === "Enter" && (editsForm || opens) && e.target instanceof HTMLInputElement) {
          e.preventDefault(); // it ends a date or an amount, and does not send an answer that takes effect at once
        }
      }}
      onSubmit={(e) => {
        e.preventDefault();
        // Text that a widget has not taken into the form yet would be lost.
        const pending = e.currentTarget.querySelector<HTMLElement>("[data-pending]");
        if (pending) {
          pending.focus();
          message.warning(pending.dataset.pending);
          return;
        }
        press();
      }}
    >
      <div className="act-column">
        {prepared && <PreparationNote of={prepared} onReturned={onClose} />}
        <UnsentOpinion draft={ownDraft} open={openDraft} />
        {isAnswer && task ? (
          <TaskBrief detail={detail} task={task} withForm={hasForm} />
        ) : (
          <p className="muted">{detail.matter.line || detail.case.title}</p>
        )}
        {atStage && !preparing && <CaseObjections detail={detail} inTask repeated={(task?.round ?? 1) > 1} />}
        {editsForm && edited.prefilled && (
          <Alert type="info" showIcon title="以下为上次填写的内容，请核对，如有变化请修改。" />
        )}
        {editsForm && edited.failure && (
          <Alert type="warning" showIcon title={`表单未能核对，建议值暂未填入：${errorMessage(edited.failure)}`} />
        )}
        {!decides && form}
        {opens && (
          <Suspense fallback={<p className="muted">正在打开表格…</p>}>
            <LinkedForm linked={linked} refused={refused} tried={tried} />
          </Suspense>
        )}
        {atStage && (
          <Slot
            name="answerBrief"
            props={{ detail, stage, answer: chosen?.answer, opinion, form: editsForm ? edited.sent : undefined }}
          />
        )}
        {informs && task && <OtherAnswers detail={detail} task={task} />}
        {informs && <CaseFiles detail={detail} task={task} />}
        <SimilarCases detail={detail} />
        {atStage && detail.procedure.lists && !editsForm && <ListPreview number={detail.case.number} stage={stage} />}
        {atStage && task && <TaskHelp detail={detail} task={task} />}
      </div>
      <div className="act-column act-answer">
        {isAnswer && <PendingCorrection detail={detail} />}
        {isAnswer && !isUnread && (
          <AnswerChoice offers={offers} chosen={chosen} nextByForm={edited.next} onChoose={choose} />
        )}
        {chosen && dayField(needs) ? (
          <DayFromForm offer={chosen} task={task} value={happened} onChange={setTypedDay} />
        ) : (
          chosen && <EarlierDay offer={chosen} task={task} value={realDay} onChange={setTypedDay} />
        )}
        {decides && form}
        {task && offers.some((o) => o.needs.join) && (
          <Suspense>
            <Duplicates
              task={task.id}
              joining={needs?.join ?? false}
              value={input.join}
              onChange={(join) => setInput({ ...input, join })}
            />
          </Suspense>
        )}
        {task && needs?.clerical && (
          <Suspense>
            <ClericalTransfer
              task={task.id}
              stage={task.stage}
              value={input}
              onChange={(chosen) => setInput({ ...input, ...chosen })}
            />
          </Suspense>
        )}
        {needs && !needs.clerical && (
          <ActionFields
            needs={needs}
            value={input}
            onChange={setInput}
            near={task?.holder.unit}
            isCopy={offers[0]?.action === "copy"}
            without={isAnswer ? undefined : me.user.id} // an answer (派单) may name any post, one's own too
          />
        )}
        {needs?.disputed && (
          <DisputedSelect
            filing={detail.filing}
            value={input.disputed}
            onChange={(disputed) => setInput({ ...input, disputed })}
          />
        )}
        {opinionOf && (
          <OpinionBox
            offer={opinionOf}
            kind={detail.case.kind}
            value={opinion}
            onChange={setOpinion}
            onPhrase={(phrase) => setPhrases([...phrases, phrase])}
            required={needsOpinion(chosen ? [chosen] : offers)}
          />
        )}
        {atStage && task && !preparing && chosen?.answer && !features.some((f) => f.previewsNotices?.(detail)) && (
          <NoticePreviews
            task={task.id}
            answer={chosen.answer}
            opinion={opinion}
            form={editsForm ? edited.sent : undefined}
            day={happened?.day}
            isClosed={act.isPending || act.isSuccess || Boolean(outcome)}
          />
        )}
        {(needs?.attachment || isAnswer || chosen?.action === "complain") && (
          <div className="field">
            <p className="field-label" id="act-files">
              附件{needs?.attachment && <span className="must">必须上传{needs.attachment_title}</span>}
              {isAttachmentOptional(chosen ? [chosen] : offers) && <span className="muted">选填</span>}
            </p>
            <Uploads value={files} onChange={setFiles} onBusy={setUploading} labelledBy="act-files" />
            {needs?.public_files && (
              <p>
                <PublicMark />
                ：任何人均可下载，请勿包含居民的电话、证件号码等个人信息
              </p>
            )}
            {needs?.public_files && needs.attachment && (
              <FiledFiles filed={detail.filing.attachments} value={files} onChange={setFiles} />
            )}
          </div>
        )}
        {isProposed && (
          <p className="act-next">
            须经另一位运行监控人员或督查人员复核同意后生效，复核期间办件照常办理。{chosen?.next}
          </p>
        )}
        {!isAnswer && !isProposed && chosen?.next && <p className="act-next">{chosen.next}</p>}
        {isAnswer && task && !preparing && <ActingPost task={task} />}
        {children}
      </div>
      <div className="act-foot">
        <div role="alert">
          {act.isPaused && (
            <Alert type="warning" showIcon title="网络已断开，尚未提交。网络恢复后将自动提交，请勿关闭页面。" />
          )}
          {outcome && !further.isPending && <Alert type="warning" showIcon title={outcome} />}
          <Trouble
            missing={tried ? missing.map((m) => m.text) : []}
            error={mended || (outcome && act.error instanceof ApiError && act.error.unknown) ? null : act.error}
            kept={Boolean(opinion)}
          />
        </div>
        {uploading && <p className="file-problem">{unfinishedUpload}。</p>}
        {further.choice}
        <div className="act-buttons">
          {handOver}
          <Button onClick={onClose}>{closeLabel}</Button>
          <Button
            title="Ctrl + 回车"
            type="primary"
            danger={chosen?.danger}
            htmlType="submit"
            loading={act.isPending || further.isPending}
            disabled={uploading || isUnread || isRestoring || further.isPlanning || Boolean(obstacle)}
          >
            {obstacle ?? (chosen ? labelOf(chosen) : "请先选择办理结果")}
            {task?.for ? ` · 代 ${task.for}` : ""}
          </Button>
        </div>
      </div>
    </form>
  );
}

/** What an assistant has chosen beside the answer and its opinion. */
function preparedInput(p?: Preparation): ActInput {
  const { target, also_to, return_to, mode, disputed } = p?.content ?? {};
  return {
    ...(target && { target: { unit: target.unit, ...(target.user ? { user: target.user } : { role: target.role }) } }),
    ...(also_to && { also_to: also_to.map(({ unit, user }) => ({ unit, user })) }),
    ...(return_to && { return_to, mode }),
    ...(disputed && { disputed }),
  };
}

/** The earlier day that an assistant has named. */
function preparedDay(p?: Preparation): Happened | undefined {
  const { happened_on: day, late_reason: reason = "" } = p?.content ?? {};
  return day ? { day, reason } : undefined;
}

/** What the running check holds against a corrected application, each at its field. */
function blocksOf(findings: Finding[]) {
  return findings
    .filter((f) => f.level === "block")
    .map((f) => ({ field: `f_${(f.field ?? "").replaceAll(".", "_")}`, text: f.message.replace(/。$/, "") }));
}

/** Why nothing has happened yet. It stands at the button that was pressed, where the eye is. */
function Trouble({ missing, error, kept }: { missing: string[]; error: Error | null; kept: boolean }) {
  if (missing.length > 0) {
    const all = [...new Set(missing)];
    const more = all.length > 4 ? `；另有 ${all.length - 4} 处` : "";
    return <Alert type="warning" showIcon title={`${all.slice(0, 4).join("；")}${more}。`} />;
  }
  if (!error) {
    return null;
  }
  const saved = error instanceof ApiError && error.kept;
  return (
    <Alert
      type="warning"
      showIcon
      title={errorMessage(error)}
      description={kept && !saved ? "您填写的意见已保留在上方。" : undefined}
    />
  );
}
