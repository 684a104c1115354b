import { useRef, useState } from "react";
import { ApiError, errorMessage } from "../../api/errors";
import { newKey } from "../../lib/ids";
import { Problem, Screen } from "../Screen";
import { type Ask, type Supplement, sendSupplement, type Field, type Followed } from "./api";
import { supplementDraft, drafts, newDraft, saveDraft } from "./draft";
import { FieldBox } from "./FieldBox";
import { Fields } from "./Fields";
import { check, fill, problemsOf, type Values } from "./form";
import { usePapers } from "./papers";
import { useProblems } from "./useProblems";
import { parse, typedOf } from "./values";

interface Props {
  code: string;
  supplement: Supplement;
  /** Called after sending. If it gets no case, the caller must reload it. */
  onDone: (words: string, now?: Followed) => void;
  onLeave: () => void;
}

/** No field of a form has a hyphen in its name. */
const remark: Field = { name: "the-remark", title: "补充说明", type: "long", most: 500, optional: true };

/** What the applicant was asked for, and by when. */
export function Missing({ supplement: c }: { supplement: Supplement }) {
  return (
    <>
      {c.missing?.length ? <p className="r-pre r-note">{c.missing.join("\n")}</p> : <p>需补正的内容请咨询{c.unit}。</p>}
      {c.due && <p>{c.due}</p>}
    </>
  );
}

/**
 * Shows a filed application again, so that the resident can supply what the office has asked for (补正, a supplement).
 */
export function SupplementScreen({ code, supplement: c, onDone, onLeave }: Props) {
  const answers = c.answers ?? [];
  const name = supplementDraft(code, answers[0]?.task);
  const [draft, setDraft] = useState(() => drafts()[name] ?? newDraft());
  const latest = useRef(draft);
  const fields = (c.fields ?? []).map((f) =>
    c.disputed?.includes(f.name) ? { ...f, title: `【需补正】${f.title}` } : f,
  );
  const [files, changeFiles] = usePapers(
    name,
    fields.some((f) => f.type === "file"),
  );
  const [problem, setProblem] = useState<string>();
  const [busy, setBusy] = useState(false);
  const [percent, setPercent] = useState<number>();
  const { problems, mark, mended } = useProblems();

  const filed: Values = Object.fromEntries(fields.map((f) => [f.name, typedOf(f, c.form[f.name])]));
  const typed = { ...filed, ...draft.typed };
  const filled = fill({ fields: c.fields ?? [], notice: c.notice }, typed, files);
  const said = typed[remark.name];

  // A task takes one answer whatever the key, so other words get another key.
  const change = (field: string, value: Values[string], changed = field) => {
    latest.current = { ...latest.current, key: newKey(), typed: { ...latest.current.typed, [field]: value } };
    saveDraft(name, latest.current);
    setDraft(latest.current);
    setProblem(undefined);
    mended(changed);
  };
  const done: Props["onDone"] = (words, now) => {
    saveDraft(name, undefined);
    onDone(words, now);
  };
  const send = async ({ task, answer, opinion: needed }: Ask) => {
    const { value = "", problem: wrong = needed && !value ? "请填写说明。" : undefined } = parse(remark, said);
    setProblem(filled.tooMuch);
    if (mark({ ...check(filled), ...(wrong && { [remark.name]: wrong }) }) || filled.tooMuch) {
      return;
    }
    setPercent(0);
    try {
      const body = { code, task, answer, opinion: String(value), form: JSON.stringify(filled.values) };
      done("您的补正已收到。", await sendSupplement(body, filled.papers, draft.key, setPercent));
    } catch (error) {
      if (!(error instanceof ApiError) || error.status === 0 || error.status >= 500) {
        setProblem("无法确认是否提交成功。修改内容已保留，请重试，不会重复提交。");
      } else if (error.code === "resident.not_asked") {
        onDone("本事项已有新进展，本次补正未记录。");
      } else if (!mark(problemsOf(error, filled, c.fixed ?? []))) {
        setProblem(error.fields.map((f) => f.message).join("；") || errorMessage(error));
      }
    } finally {
      setPercent(undefined);
    }
  };

  const sending = percent !== undefined;
  return (
    <Screen title="补正申请">
      <div className="r-state">
        <Missing supplement={c} />
      </div>
      <p>以下是您已提交的申请，请修改需补正的内容。如不便使用手机，请携带材料到{c.unit}办理。</p>
      <form noValidate onSubmit={(e) => e.preventDefault()}>
        <fieldset className="r-fields" disabled={sending || !files}>
          <Fields
            of={{ code }}
            filled={{ ...filled, asked: fields.filter((f) => filled.asked.some((a) => a.name === f.name)) }}
            typed={typed}
            problems={problems}
            fixed={c.fixed ?? []}
            files={files ?? {}}
            busy={busy}
            onBusy={setBusy}
            onFiles={changeFiles}
            onChange={change}
          />
          <FieldBox
            field={{ ...remark, optional: !answers.every((a) => a.opinion) }}
            value={typeof said === "string" ? said : ""}
            problem={problems[remark.name]}
            onChange={(value) => change(remark.name, value)}
          />
        </fieldset>
        <section className="r-state" aria-labelledby="notice">
          <h2 id="notice">您的个人信息</h2>
          <p>{c.notice.text}</p>
        </section>
        {problem && <Problem>{problem}</Problem>}
        {answers.map((a) => (
          <button
            key={a.answer}
            type="button"
            className="r-button r-main-button"
            disabled={sending || busy || !files}
            onClick={() => void send(a)}
          >
            {sending ? `正在发送${percent > 0 && percent < 100 ? ` ${percent}%` : ""}，请稍候…` : a.label}
          </button>
        ))}
      </form>
      {!sending && !busy && (
        <button type="button" className="r-button" onClick={onLeave}>
          暂不提交，返回进展页
        </button>
      )}
    </Screen>
  );
}
