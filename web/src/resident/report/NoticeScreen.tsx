import { useCallback, useEffect, useState } from "react";
import { api, data, idempotent } from "../../api/client";
import { ApiError, errorMessage } from "../../api/errors";
import type { components } from "../../api/schema";
import { moment } from "../../lib/dates";
import { newKey } from "../../lib/ids";
import { Problem, Screen } from "../Screen";
import { type Field, impatient, whyNotRead } from "./api";
import { FieldBox, showField } from "./FieldBox";
import { check } from "./form";
import type { Navigate } from "./place";
import { SaveOptions, Slip } from "./Slip";
import { keep, type SavedReport } from "./savedReports";
import { read, write } from "./storage";

type Notice = components["schemas"]["DisplayedNotice"];

/** A notice on display (公示), to which anybody can object. */
export function NoticeScreen({ id, go }: { id: string; go: Navigate }) {
  const [notice, setNotice] = useState<Notice>();
  const [problem, setProblem] = useState<string>();
  const load = useCallback(() => {
    setProblem(undefined);
    data(api.GET("/api/v1/public/notices/{id}", { params: { path: { id } }, signal: impatient() })).then(
      setNotice,
      (error) => setProblem(whyNotRead(error)),
    );
  }, [id]);
  useEffect(load, [load]);

  return (
    <Screen title={notice?.title ?? "公示"}>
      {!notice && !problem && <p role="status">正在打开，请稍候…</p>}
      {problem && (
        <>
          <Problem>{problem}</Problem>
          <button type="button" className="r-button r-main-button" onClick={load}>
            重试
          </button>
        </>
      )}
      {notice?.closed && <p className="r-state">{notice.closed}</p>}
      {notice && !notice.closed && (
        <>
          <p className="r-pre">{notice.text}</p>
          <p className="r-quiet">
            {notice.signed} {moment(notice.from)} 公布
          </p>
          <ObjectionForm id={id} notice={notice} go={go} />
        </>
      )}
      <button type="button" className="r-button" onClick={() => go({ at: "code" })}>
        凭查询码查看异议答复
      </button>
    </Screen>
  );
}

const fields: Field[] = [
  { name: "text", title: "异议内容", type: "long", most: 2000, help: "请说明不属实之处及信息来源" },
  { name: "who", title: "您的姓名", type: "text", most: 50, optional: true },
  { name: "phone", title: "您的电话", type: "phone", most: 40, optional: true },
];

/** An objection that is not yet acknowledged. The same words keep their key, so that a retry counts once. */
interface Unsent {
  notice: string;
  words: Record<string, string>;
  key: string;
}

function ObjectionForm({ id, notice, go }: { id: string; notice: Notice; go: Navigate }) {
  const [unsent, setUnsent] = useState<Unsent>(() => {
    const kept = read<Unsent>("objection", "sessionStorage");
    return kept?.notice === id ? kept : { notice: id, words: {}, key: newKey() };
  });
  const [problems, setProblems] = useState<Record<string, string | undefined>>({});
  const [busy, setBusy] = useState(false);

  const change = (name: string, value: string) => {
    const next = { notice: id, words: { ...unsent.words, [name]: value }, key: newKey() };
    write("objection", next, "sessionStorage");
    setUnsent(next);
    setProblems({ ...problems, [name]: undefined });
  };
  const send = async () => {
    const values: Record<string, string> = {};
    for (const [name, typed] of Object.entries(unsent.words)) {
      if (typed.trim()) {
        values[name] = typed.trim();
      }
    }
    const slips = check({ asked: fields, values });
    setProblems(slips);
    const wrong = fields.find((f) => slips[f.name]);
    if (wrong) {
      return showField(wrong.name);
    }
    setBusy(true);
    try {
      const { code, number } = await data(
        api.POST("/api/v1/public/notices/{id}/objections", {
          params: { path: { id }, header: idempotent(unsent.key) },
          body: { text: values.text ?? "", who: values.who, phone: values.phone, privacy: notice.privacy.version },
          signal: impatient(),
        }),
      );
      const report = { code, number, title: `对「${notice.title}」的异议` };
      keep(report);
      write("objection", undefined, "sessionStorage");
      go({ at: "objected", report }, "instead");
    } catch (error) {
      setProblems({ all: error instanceof ApiError ? errorMessage(error) : "网络异常，请重新提交，不会重复登记。" });
    } finally {
      setBusy(false);
    }
  };

  return (
    <form
      noValidate
      aria-labelledby="objection"
      onSubmit={(e) => {
        e.preventDefault();
        void send();
      }}
    >
      <h2 id="objection">提出异议</h2>
      <p>如有异议，最迟可于{notice.until}在本页提出，也可到社区或街道当面提出。</p>
      {fields.map((f) => (
        <FieldBox
          key={f.name}
          field={f}
          value={unsent.words[f.name]}
          problem={problems[f.name]}
          onChange={(v) => change(f.name, String(v))}
        />
      ))}
      <section className="r-state" aria-labelledby="privacy">
        <h2 id="privacy">您的个人信息</h2>
        <p>{notice.privacy.text}</p>
      </section>
      {problems.all && <Problem>{problems.all}</Problem>}
      <button type="submit" className="r-button r-main-button" disabled={busy}>
        {busy ? "正在发送…" : "提交异议"}
      </button>
    </form>
  );
}

/** The objection has arrived, and this is how to read its reply. */
export function ObjectedScreen({ report, go }: { report: SavedReport; go: Navigate }) {
  return (
    <Screen title="您的异议已收到">
      <p className="r-question">{report.title}</p>
      <Slip report={{ ...report, objector: true }} />
      <p>异议将在公示期满后核查，答复凭查询码查看。请抄写或截屏保存查询码，丢失后无法补发。</p>
      <button
        type="button"
        className="r-button r-main-button"
        onClick={() => go({ at: "follow", code: report.code }, "instead")}
      >
        查看进展
      </button>
      <SaveOptions report={report} go={go} />
    </Screen>
  );
}
