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
        title: save ? "最后的修改没有存上" : "修改还没有保存",
        content: "离开以后，刚才的修改就没有了。",
        okText: "离开，不保存",
        cancelText: "留下",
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
