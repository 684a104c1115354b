import { PlusOutlined } from "@ant-design/icons";
import { keepPreviousData, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Input } from "antd";
import { useMemo, useRef, useState } from "react";
import { Link } from "react-router";
import { ApiError, errorMessage } from "../../api/errors";
import type { Attachment, CaseDetail, FormData } from "../../api/types";
import { useCorrect } from "../../api/useCorrect";
import { Failure } from "../../components/Loaded";
import { Uploads, unfinishedUpload } from "../../components/Uploads";
import { stillRefused } from "../../lib/findings";
import { formToEdit } from "../../lib/form";
import { useFormDraft } from "../../lib/formDraft";
import { useDebounced } from "../../lib/useDebounced";
import { useUploadingPapers } from "../launch/uploading";
import { type CorrectionsView, previewQuery, type RightOpinion, useRequiredPaths } from "./api";
import { Consequences } from "./Consequences";
import { changedOpinions, changedValues, hasConsequences, submitLabel } from "./draft";
import { FieldEditor } from "./FieldEditor";
import { FieldPicker } from "./FieldPicker";
import { keptCorrectionText, readKeptCorrection } from "./keptCorrection";
import { OpinionEditor } from "./OpinionEditor";
import { PendingCorrection } from "./PendingCorrection";
import "../launch/form.css";
import "./correct.css";

interface Props {
  detail: CaseDetail;
  view: CorrectionsView;
  /** The field to begin with. */
  first: string;
  /** The key under which this tab keeps what is typed. */
  keptAt: string;
  onClose: () => void;
}

const nothing = JSON.stringify({ values: {}, opinions: [] });
const usualReason = "录入错误。";
const reasons = [usualReason, "录入遗漏。", "与原始材料不符，以原始材料为准。"];

/**
 * The form that corrects wrongly entered values of a case. It takes the new values and a reason, and previews the
 * effects.
 */
export function CorrectForm({ detail, view, first, keptAt, onClose }: Props) {
  const { message } = App.useApp();
  const client = useQueryClient();
  const { filing } = detail;
  const { number } = detail.case;
  const wanted = view.fields.find((f) => f.field === first);
  const before = useMemo(() => formToEdit(filing.schema, filing.ui, filing.form), [filing]);
  const [kept] = useState(() => readKeptCorrection(keptAt, before, view));
  const linked = wanted?.allowed && !view.why_not ? [first] : [];
  const [chosen, setChosen] = useState([...new Set([...linked, ...(kept?.chosen ?? [])])]);
  const [adding, setAdding] = useState(false);
  const [typed, setTyped] = useState<FormData>(kept?.typed ?? {});
  const [reworded, setReworded] = useState(kept?.reworded ?? {}); // the chosen opinions, by task
  const [reason, setReason] = useState(kept?.reason ?? usualReason);
  const [files, setFiles] = useState<Attachment[]>([]);
  const [attaching, setAttaching] = useState(false);
  const uploading = useUploadingPapers() || attaching;
  const root = useRef<HTMLDivElement>(null);
  const aside = useRef<HTMLElement>(null);

  const form = useMemo(() => ({ ...before, ...typed }), [before, typed]);
  const values = changedValues(view.fields, filing, before, typed);
  const opinions = changedOpinions(view.opinions, reworded);
  const text = JSON.stringify({ values, opinions });
  const isChanged = text !== nothing;
  const settled = useDebounced(text, 400);
  const correct = useCorrect(number);
  const query = useQuery({
    ...previewQuery(number, filing.schema, settled),
    enabled: settled !== nothing && !correct.isPending && !correct.isSuccess,
    placeholderData: keepPreviousData,
  });
  const chosenValues = Object.fromEntries(chosen.map((field) => [field, form[field] ?? null]));
  const required = useRequiredPaths(number, filing.schema, { ...chosenValues, ...values }, chosen);
  const preview = isChanged ? query.data : undefined;
  const isCurrent = text === settled && query.isSuccess && !query.isPlaceholderData;

  const entered = { chosen, typed, reworded, reason: reason === usualReason ? undefined : reason };
  useFormDraft(keptAt, correct.isSuccess ? "" : keptCorrectionText(entered, before, view));

  /** Sends the correction. It returns a hint instead if something is missing, or has consequences that were not on the screen yet. */
  const trySending = async (): Promise<string | undefined> => {
    const untaken = root.current?.querySelector<HTMLElement>("[data-pending]"); // text that a control has not put into the form yet
    if (untaken) {
      untaken.focus();
      return untaken.dataset.pending;
    }
    if (!isChanged) {
      return "尚未更改任何内容。";
    }
    if (!reason.trim()) {
      document.getElementById("correct-reason")?.focus();
      return "请填写更正原因。";
    }
    const assessed = await client.fetchQuery(previewQuery(number, filing.schema, text));
    const isUnseen = !isCurrent || JSON.stringify(assessed) !== JSON.stringify(preview);
    if (!assessed.ok || (isUnseen && hasConsequences(assessed))) {
      aside.current?.scrollIntoView({ block: "nearest" });
      return assessed.ok ? "请查看更正的影响后提交。" : assessed.findings[0]?.message;
    }
    await correct.mutateAsync({ values, opinions, reason: reason.trim(), files: files.map((f) => f.id) });
    message.success(assessed.confirmers.length > 0 ? "已提交更正，确认后生效" : "已更正");
    onClose();
  };
  const attempt = useMutation({ mutationFn: trySending });
  const trouble = attempt.error ? errorMessage(attempt.error) : attempt.data;
  const held = correct.error instanceof ApiError ? correct.error.fields : [];
  const refused = stillRefused(held, correct.variables?.values as typeof values, values);

  const forgetAttempt = () => {
    if (!attempt.isPending) {
      attempt.reset();
    }
  };
  const edit = (next: (old: FormData) => FormData) => {
    setTyped(next);
    forgetAttempt();
  };
  const reword = (next: Record<string, RightOpinion>) => {
    setReworded(next);
    forgetAttempt();
  };
  const choose = (field: string) => {
    const opinion = view.opinions.find((o) => o.task === field);
    if (opinion) {
      reword({ ...reworded, [field]: { task: field, text: opinion.text } });
    } else {
      setChosen([...chosen, field]);
    }
    setAdding(false);
  };
  const remove = (field: string) => {
    setChosen(chosen.filter((f) => f !== field));
    edit((old) => Object.fromEntries(Object.entries(old).filter(([f]) => f !== field)));
  };
  const unchosen = view.fields.filter((f) => !chosen.includes(f.field));
  const picker = (searched?: string) => (
    <FieldPicker
      detail={detail}
      fields={unchosen}
      opinions={view.opinions.filter((o) => !(o.task in reworded))}
      form={form}
      searched={searched}
      onChoose={choose}
    />
  );

  const chosenOpinions = view.opinions.filter((o) => o.task in reworded);
  if (chosen.length + chosenOpinions.length === 0) {
    return view.why_not ? (
      <div className="stack">
        <Alert type="info" showIcon title={view.why_not} />
        <PendingCorrection detail={detail} />
      </div>
    ) : (
      <div className="stack">
        <PendingCorrection detail={detail} />
        <h3>选择更正项</h3>
        {view.has_sheets && (
          <p>
            如票数录入有误，请到<Link to={`/elections/${encodeURIComponent(number)}`}>计票页面</Link>
            更正计票单；如监票人尚未确认，由其在待办中选择「数字有疑问，重新清点」。
          </p>
        )}
        {picker(wanted && !wanted.allowed ? wanted.title : undefined)}
      </div>
    );
  }
  return (
    <div className="correct" ref={root}>
      <div className="correct-main">
        <h3>更正内容</h3>
        {chosen.map((field) => (
          <FieldEditor
            key={field}
            detail={detail}
            field={field}
            form={form}
            findings={isCurrent && preview ? preview.findings : []}
            required={required}
            refused={refused}
            onChange={(value) => edit((old) => ({ ...old, [field]: value }))}
            onRemove={() => remove(field)}
          />
        ))}
        {chosenOpinions.map((opinion) => (
          <OpinionEditor
            key={opinion.task}
            opinion={opinion}
            right={reworded[opinion.task] ?? { task: opinion.task, text: opinion.text }}
            onChange={(right) => reword({ ...reworded, [opinion.task]: right })}
            onRemove={() =>
              reword(Object.fromEntries(Object.entries(reworded).filter(([task]) => task !== opinion.task)))
            }
          />
        ))}
        <div>
          <Button
            type="link"
            icon={<PlusOutlined aria-hidden />}
            aria-expanded={adding}
            onClick={() => setAdding(!adding)}
          >
            添加更正项
          </Button>
        </div>
        {adding && picker()}
        <div className="field">
          <label className="field-label" htmlFor="correct-reason">
            更正原因
          </label>
          <Input.TextArea
            id="correct-reason"
            value={reason}
            onChange={(e) => setReason(e.target.value)}
            autoSize={{ minRows: 2, maxRows: 8 }}
            maxLength={2000}
            placeholder="有权查看本办件的人员均可见，请勿涉及个人情况"
          />
          <fieldset className="phrases" aria-label="常用原因">
            {reasons.map((phrase) => (
              <Button key={phrase} size="small" onClick={() => setReason(phrase)}>
                {phrase}
              </Button>
            ))}
          </fieldset>
        </div>
        <div className="field">
          <p className="field-label" id="correct-files">
            附件
            {preview?.evidence ? (
              <span className="must">必须上传{preview.evidence}</span>
            ) : (
              <span className="muted">选填</span>
            )}
          </p>
          <Uploads value={files} onChange={setFiles} onBusy={setAttaching} labelledBy="correct-files" />
        </div>
      </div>
      <aside
        className="correct-aside"
        ref={aside}
        aria-label="更正影响"
        aria-live="polite"
        aria-busy={isChanged && !isCurrent}
      >
        {isChanged && query.error ? (
          <Failure error={query.error} onRetry={() => query.refetch()} />
        ) : preview ? (
          <Consequences preview={preview} unchosen={unchosen.filter((f) => f.allowed)} onChoose={choose} />
        ) : (
          <>
            <h3>更正影响</h3>
            <p className="muted">填写正确内容后，此处将显示更正的影响和确认人。</p>
          </>
        )}
      </aside>
      <div className="act-foot">
        <div role="alert">{trouble && <Alert type="warning" showIcon title={trouble} />}</div>
        {uploading && <p className="file-problem">{unfinishedUpload}。</p>}
        <div className="act-buttons">
          {preview?.ok && preview.confirmers.length > 0 && <p className="muted">确认后生效，此前您可以撤回。</p>}
          <Button onClick={onClose}>取消</Button>
          <Button
            type="primary"
            loading={attempt.isPending || correct.isSuccess}
            disabled={uploading}
            onClick={() => attempt.mutate()}
          >
            {submitLabel(preview)}
          </Button>
        </div>
      </div>
    </div>
  );
}
