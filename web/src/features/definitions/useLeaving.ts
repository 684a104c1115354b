import { App } from "antd";
import { useEffect } from "react";
import { useBlocker } from "react-router";
import type { Draft } from "./useDraft";

/** Saves before the page is left, and asks only when that fails. */
export function useLeaving({ dirty, flush }: Draft) {
  const { modal } = App.useApp();
  const blocker = useBlocker(dirty);
  useEffect(() => {
    if (blocker.state !== "blocked") {
      return;
    }
    let over = false;
    let asking: { destroy: () => void } | undefined;
    flush().then(
      () => over || blocker.proceed(),
      () => {
        asking = over
          ? undefined
          : modal.confirm({
              title: "最后的修改没有存上",
              content: "离开以后，这些修改就没有了。",
              okText: "离开，不保存",
              cancelText: "留下",
              autoFocusButton: "cancel",
              onOk: () => blocker.proceed(),
              onCancel: () => blocker.reset(),
            });
      },
    );
    return () => {
      over = true;
      asking?.destroy();
    };
  }, [blocker, flush, modal]);
  useEffect(() => {
    if (!dirty) {
      return;
    }
    const stay = (e: BeforeUnloadEvent) => e.preventDefault();
    window.addEventListener("beforeunload", stay);
    return () => window.removeEventListener("beforeunload", stay);
  }, [dirty]);
}
