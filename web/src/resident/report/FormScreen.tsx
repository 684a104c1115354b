import { useRef, useState } from "react";
import { ApiError, errorMessage } from "../../api/errors";
import { newKey } from "../../lib/ids";
import { Problem, Screen } from "../Screen";
import { file, type PublicForm, type Receipt } from "./api";
import { ConfirmButton } from "./ConfirmButton";
import { Danger } from "./Danger";
import { type Draft, drafts, findReceipt, isTaken, newDraft, saveDraft, savedPictures, savePictures } from "./draft";
import { Fields } from "./Fields";
import { check, fill, problemsOf, titleOf } from "./form";
import { PictureBox, picturesName } from "./PictureBox";
import { usePapers } from "./papers";
import { blobOf } from "./pictures";
import type { Navigate } from "./place";
import { keep } from "./savedReports";
import { useProblems } from "./useProblems";

interface Props {
  form: PublicForm;
  /** The one that the notice board names. */
  community: string | null;
  go: Navigate;
  /** The server has refused something: the form may have been published anew meanwhile. */
  onStale: () => void;
}

const unsureWords = "无法确认是否提交成功。填写内容已保留，请再次点击「提交」，不会重复登记。";

/** The form of a public procedure, with pictures and the notice about personal data. */
export function FormScreen({ form, community, go, onStale }: Props) {
  const { kind } = form;
  const [draft, setDraft] = useState(() => drafts()[kind] ?? newDraft());
  const [pictures, setPictures] = useState(() => savedPictures(kind));
  const named = form.fields.some((f) => f.type === "file"); // its papers take the place of the pictures
  const [files, changeFiles] = usePapers(kind, named);
  const { problems, mark, mended } = useProblems();
  const [problem, setProblem] = useState(draft.unsure.length > 0 ? unsureWords : undefined);
  const [shrinking, setShrinking] = useState(false);
  const [percent, setPercent] = useState<number>();
  // He goes on typing while a picture is made smaller, and may leave while the report is on its way.
  const latest = useRef(draft);
  const onScreen = useRef<HTMLFormElement>(null);

  const communities = form.communities ?? [];
  const unit = form.fields.find((f) => f.type === "unit")?.name ?? "";
  const typed = { [unit]: (communities.length === 1 ? communities[0]?.code : community) ?? "", ...draft.typed };
  const filled = fill({ ...form, communities }, typed, files);

  const save = (part: Partial<Draft>) => {
    latest.current = { ...latest.current, ...part };
    saveDraft(kind, latest.current);
    setDraft(latest.current);
  };
  const done = (receipt: Receipt, title: string, changed: boolean) => {
    savePictures(kind, []); // they may fill the storage in which the code has to find room
    keep({ number: receipt.number, code: receipt.code, title, application: form.application });
    saveDraft(kind, undefined);
    go(
      { at: "receipt", receipt, title, changed, application: form.application },
      onScreen.current ? "instead" : undefined,
    );
  };

  const send = async () => {
    setProblem(filled.tooMuch);
    if (mark(check(filled)) || filled.tooMuch) {
      return;
    }
    const { papers } = filled;
    const shots = named ? [] : pictures;
    const sent = {
      form: JSON.stringify(filled.values),
      pictures: shots.length,
      papers: papers.length,
      title: titleOf(form, filled),
    };
    const filing = { kind, form: sent.form, notice: filled.notice.version, pictures: shots.map(blobOf), papers };
    const others = draft.unsure.filter((s) => s.form !== sent.form || s.pictures !== sent.pictures);
    save({ typed, unsure: [...others, sent] }); // before it leaves: the page may not live to see the answer
    setPercent(0);
    try {
      done(await file(filing, draft.key, setPercent), sent.title, false);
    } catch (error) {
      if (isTaken(error)) {
        await findReceipt({ ...draft, unsure: others }, filing).then(
          (first) => (first ? done(first.receipt, first.sent.title, true) : takenElsewhere()),
          () => setProblem(unsureWords),
        );
      } else if (error instanceof ApiError && error.status >= 400 && error.status < 500) {
        save({ unsure: draft.unsure });
        refused(error);
      } else {
        setProblem(`${error instanceof ApiError && error.status === 0 ? "网络异常" : "系统暂无响应"}，${unsureWords}`);
      }
    } finally {
      setPercent(undefined);
    }
  };
  const takenElsewhere = () => {
    save({ key: newKey(), unsure: [] });
    setProblem("本表已在其他页面提交，请返回首页核对。如属另一事项，请再次点击「提交」。");
  };
  const refused = (error: ApiError) => {
    const found = error.code.startsWith("picture.") ? { [picturesName]: error.message } : problemsOf(error, filled);
    if (!mark(found)) {
      setProblem(error.fields.map((f) => f.message).join("；") || errorMessage(error));
    }
    if (error.status === 422) {
      onStale();
    }
  };

  const sending = percent !== undefined;
  return (
    <Screen title={`${form.district} · ${form.name}`}>
      {form.duration && <p className="r-quiet">办理时限：{form.duration}。</p>}
      {form.prepare?.length ? <p>请先准备好：{form.prepare.join("；")}。</p> : null}
      <form
        ref={onScreen}
        noValidate
        onSubmit={(e) => e.preventDefault()} // the keyboard's 前往 must not send what is half filled in
      >
        <fieldset className="r-fields" disabled={sending || !files}>
          <Fields
            of={{ kind }}
            filled={filled}
            typed={typed}
            problems={problems}
            communities={communities}
            files={files ?? {}}
            busy={shrinking}
            onBusy={setShrinking}
            onFiles={changeFiles}
            onChange={(name, value, changed) => {
              save({ typed: { ...latest.current.typed, [name]: value } });
              mended(changed);
            }}
            chosenNote={(field) => filled.urgent && form.urgent?.[0]?.of === field.name && <Danger />}
          />
          {!named && (
            <PictureBox
              pictures={pictures}
              problem={problems[picturesName]}
              busy={shrinking}
              onBusy={setShrinking}
              onChange={(all) => {
                save({});
                savePictures(kind, all);
                setPictures(all);
                mended(picturesName);
              }}
            />
          )}
        </fieldset>
        <section className="r-state" aria-labelledby="notice">
          <h2 id="notice">您的个人信息</h2>
          <p>{filled.notice.text}</p>
        </section>
        {problem && <Problem>{problem}</Problem>}
        <button
          type="button"
          className="r-button r-main-button"
          disabled={sending || shrinking || !files}
          onClick={() => void send()}
        >
          {sending
            ? `正在发送${percent > 0 && percent < 100 ? ` ${percent}%` : ""}，请稍候…`
            : shrinking
              ? "正在处理照片…"
              : "提交"}
        </button>
      </form>
      {!sending && !shrinking && (
        <>
          <button type="button" className="r-button" onClick={() => go({ at: "home" }, "instead")}>
            暂不提交，返回首页
          </button>
          {(Object.keys(draft.typed).length > 0 || pictures.length > 0) && (
            <ConfirmButton
              label="清空填写的内容"
              warning={
                draft.unsure.length > 0
                  ? "上次提交可能已成功，清空后将无法获取其查询码。建议先再次点击「提交」。"
                  : "已填写的内容和已添加的照片将被清空，相册中的照片不受影响。"
              }
              yes="清空"
              onYes={() => {
                saveDraft(kind, undefined);
                go({ at: "home" }, "instead");
              }}
            />
          )}
        </>
      )}
    </Screen>
  );
}
