import { useState } from "react";
import { ApiError, errorMessage } from "../../api/errors";
import { newKey } from "../../lib/ids";
import { Problem } from "../Screen";
import { type Ask, answer, type Field, type Followed } from "./api";
import { FieldBox, showField } from "./FieldBox";
import { check } from "./form";
import { read, write } from "./storage";

interface Props {
  code: string;
  asks: Ask[];
  /** Called after sending. If `now` is absent, the caller must reload the case. */
  onDone: (words: string, now?: Followed) => void;
}

/**
 * An answer that the server has not confirmed yet. Its idempotency key changes with every edit, which is safe because a
 * task accepts only one answer.
 */
interface Pending {
  of: string;
  label: string;
  opinion: string;
  key: string;
}

const why: Field = {
  name: "opinion",
  title: "目前情况",
  type: "long",
  most: 500,
  help: "办理人员可查看此内容，请勿填写您的姓名和电话",
};

/** The form in which a resident answers the follow-up question (回访) on how their report was handled. */
export function CallBack({ code, asks, onDone }: Props) {
  const of = `${code} ${asks[0]?.task}`;
  const [pending, setPending] = useState<Pending>(() => {
    const kept = read<Pending>("answer", "sessionStorage");
    return kept?.of === of ? kept : { of, label: "", opinion: "", key: newKey() };
  });
  const [problems, setProblems] = useState<Record<string, string>>({});
  const [busy, setBusy] = useState(false);
  const chosen = asks.find((a) => a.label === pending.label);
  const which: Field = {
    name: "answer",
    title: "您的答复",
    type: "choice",
    choices: asks.map((a) => ({ title: a.label })),
  };

  const change = (part: Partial<Pending>) => {
    const next = { ...pending, ...part, key: newKey() };
    write("answer", next, "sessionStorage");
    setPending(next);
    setProblems({});
  };
  const done: Props["onDone"] = (words, now) => {
    write("answer", undefined, "sessionStorage");
    onDone(words, now);
  };
  const send = async () => {
    const opinion = chosen?.opinion ? pending.opinion.trim() : "";
    const slips = chosen?.opinion ? check({ asked: [why], values: opinion ? { opinion } : {} }) : {};
    setProblems(chosen ? slips : { answer: "请选择一项。" });
    if (!chosen || slips.opinion) {
      return showField(chosen ? why.name : which.name);
    }
    setBusy(true);
    try {
      done("您的答复已收到。", await answer({ code, task: chosen.task, answer: chosen.answer, opinion }, pending.key));
    } catch (error) {
      if (error instanceof ApiError && error.code === "resident.not_asked") {
        done("本事项已有新进展，本次答复未记录。");
      } else {
        setProblems({ all: errorMessage(error) });
      }
    } finally {
      setBusy(false);
    }
  };

  return (
    <form
      noValidate
      onSubmit={(e) => {
        e.preventDefault();
        void send();
      }}
    >
      <FieldBox
        field={which}
        value={pending.label}
        problem={problems.answer}
        onChange={(v) => change({ label: String(v) })}
      />
      {chosen?.opinion && (
        <FieldBox
          field={why}
          value={pending.opinion}
          problem={problems.opinion}
          onChange={(v) => change({ opinion: String(v) })}
        />
      )}
      {problems.all && <Problem>{problems.all}</Problem>}
      <button type="submit" className="r-button r-main-button" disabled={busy}>
        {busy ? "正在发送…" : "提交答复"}
      </button>
    </form>
  );
}
