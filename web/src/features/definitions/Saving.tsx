import { Alert, App, Button } from "antd";
import { useEffect } from "react";
import { errorMessage } from "../../api/errors";
import { softDisabled } from "./controls";
import type { View } from "./types";
import { type Draft, isStale, typingIn } from "./useDraft";

/** Shows whether the draft is saved, and provides undo and redo as buttons and keyboard shortcuts. */
export function Saving({ view, draft: { dirty, trouble, undo, redo } }: { view: View; draft: Draft }) {
  useEffect(() => {
    const press = (e: KeyboardEvent) => {
      const key = e.key?.toLowerCase();
      // In a text field, the browser's own undo applies.
      if ((e.ctrlKey || e.metaKey) && (key === "z" || key === "y") && !typingIn()) {
        e.preventDefault();
        (key === "y" || e.shiftKey ? redo : undo)?.();
      }
    };
    window.addEventListener("keydown", press);
    return () => window.removeEventListener("keydown", press);
  }, [undo, redo]);
  return (
    <>
      <span className="muted def-saved">
        {trouble ? "保存失败" : dirty ? "正在保存…" : view.drafted ? "草稿已保存" : ""}
      </span>
      <Button {...softDisabled(undo)}>撤销</Button>
      <Button {...softDisabled(redo)}>重做</Button>
    </>
  );
}

/** Why the draft is not saved, and what to do. */
export function Unsaved({ draft: { trouble, settle } }: { draft: Draft }) {
  const { message } = App.useApp();
  const keep = (whose: "mine" | "theirs") => () =>
    settle(whose).catch((error: unknown) => message.error(errorMessage(error)));
  if (!trouble) {
    return null;
  }
  return isStale(trouble) ? (
    <Alert
      type="warning"
      showIcon
      title="本事项已在其他页面被修改。您的修改仍保留在本页，尚未保存。"
      description={
        <div className="row">
          <Button onClick={keep("theirs")}>加载最新内容</Button>
          <Button onClick={keep("mine")}>保留我的修改</Button>
          <span>选择后，可点击「撤销」切换至另一份内容。</span>
        </div>
      }
    />
  ) : (
    <Alert type="warning" showIcon title={`草稿保存失败，稍后将自动重试，请勿关闭本页。${errorMessage(trouble)}`} />
  );
}
