import { App, Button } from "antd";
import { useNavigate } from "react-router";
import { errorMessage } from "../../api/errors";
import { longMoment } from "../../lib/dates";
import { discard, download, fetchDefinition, retire, save } from "./api";
import { Changes } from "./Changes";
import { ImportButton } from "./ImportButton";
import type { View } from "./types";
import type { Draft } from "./useDraft";

/** Lists the published versions of a procedure, with the actions on the procedure as a whole. */
export function Versions({ view, draft }: { view: View; draft: Draft }) {
  const { kind, name } = view;
  const { message, modal } = App.useApp();
  const navigate = useNavigate();
  const tried = (work: Promise<unknown>) => work.catch((error: unknown) => void message.error(errorMessage(error)));
  const ask = (title: string, content: string, okText: string, work: () => Promise<unknown>) =>
    modal.confirm({
      title,
      content,
      okText,
      okButtonProps: { danger: true },
      cancelText: "取消",
      autoFocusButton: "cancel",
      onOk: () => tried(work()),
    });
  const retired = (is: boolean) => draft.command((revision) => retire(kind, revision, is));
  const giveUp = async () => {
    await draft.command(async (revision) => {
      await discard(kind, revision);
      return view.version > 0 ? fetchDefinition(kind) : undefined;
    });
    if (view.version === 0) {
      await navigate("/definitions");
    }
  };
  const take = async (bytes: string) => {
    await draft.command((revision) => save(kind, { revision, bytes }));
    void message.success("已导入为草稿，可以撤销。");
  };
  const drafted = view.drafted || draft.dirty;
  return (
    <div className="stack">
      <div className="row">
        {drafted && <Button onClick={() => tried(draft.flush().then(() => download(kind, name)))}>导出草稿</Button>}
        {view.may_edit && <ImportButton onFile={take}>导入为草稿</ImportButton>}
        {view.may_edit && drafted && (
          <Button
            danger
            onClick={() =>
              view.version > 0
                ? ask("放弃草稿？", `未发布的修改将全部丢弃，恢复为第 ${view.version} 版。`, "放弃草稿", giveUp)
                : ask(`删除「${name}」？`, "本事项尚未发布，删除后无法恢复。", "删除事项", giveUp)
            }
          >
            {view.version > 0 ? "放弃草稿" : "删除事项"}
          </Button>
        )}
        {view.may_edit && view.retired && <Button onClick={() => tried(retired(false))}>恢复使用</Button>}
        {view.may_edit && view.version > 0 && !view.retired && (
          <Button
            danger
            onClick={() =>
              ask(`停用「${name}」？`, "停用后无法发起新办件，在办件不受影响。停用的事项可恢复使用。", "停用事项", () =>
                retired(true),
              )
            }
          >
            停用事项
          </Button>
        )}
      </div>
      {view.versions.length === 0 && <p className="muted">本事项尚未发布。发布后，此处将列出各版本及修改内容。</p>}
      <ol className="versions def-versions">
        {view.versions.map((v) => {
          const latest = v.version === view.version;
          return (
            <li key={v.version} className="version">
              <div className="row version-head">
                <h2>
                  第 {v.version} 版 {latest && !view.retired && <span className="tag tag-accent">现行</span>}
                </h2>
                <Button size="small" onClick={() => tried(download(kind, name, v.version))}>
                  导出第 {v.version} 版
                </Button>
              </div>
              <p className="muted">
                {longMoment(v.at)}，{v.by} 发布{v.confirmed && `，${v.confirmed} 复核`}
              </p>
              {v.running > 0 && <p>{`${v.running} 件${latest ? "正" : "仍"}按第 ${v.version} 版办理`}</p>}
              {v.changes.length > 0 && (
                <details open={latest}>
                  <summary>
                    较{v.version > 1 ? `第 ${v.version - 1} 版` : "模板"}修改 {v.changes.length} 处
                  </summary>
                  <Changes changes={v.changes} none="" />
                </details>
              )}
            </li>
          );
        })}
      </ol>
    </div>
  );
}
