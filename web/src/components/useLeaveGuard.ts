import { App } from "antd";
import { useEffect } from "react";
import { useBlocker } from "react-router";

/**
 * Asks for confirmation before the user navigates away or closes the tab with unsaved input. With `save`, it saves
 * first and asks only if that fails.
 */
export function useLeaveGuard(dirty: boolean, save?: () => Promise<unknown>) {
  const { modal } = App.useApp();
  const blocker = useBlocker(dirty);
  useEffect(() => {
    if (blocker.state !== "blocked") {
      return;
    }
    let over = false;
    let asking: { destroy: () => void } | undefined;
    const ask = () => {
      asking = modal.confirm({
        title: save ? "最近的修改保存失败" : "修改尚未保存",
        content: "离开后，未保存的修改将丢失。",
        okText: "不保存并离开",
        cancelText: "继续编辑",
        autoFocusButton: "cancel",
        onOk: () => blocker.proceed(),
        onCancel: () => blocker.reset(),
      });
    };
    if (save) {
      save().then(
        () => over || blocker.proceed(),
        () => over || ask(),
      );
    } else {
      ask();
    }
    return () => {
      over = true;
      asking?.destroy();
    };
  }, [blocker, modal, save]);
  useEffect(() => {
    if (!dirty) {
      return;
    }
    const stay = (e: BeforeUnloadEvent) => e.preventDefault();
    window.addEventListener("beforeunload", stay);
    return () => window.removeEventListener("beforeunload", stay);
  }, [dirty]);
}
