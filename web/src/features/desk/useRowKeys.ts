import { useEffect, useRef } from "react";
import { isTyping } from "../../lib/keyboard";

/** Lets the keys J and K move the focus to the button of the next and the previous row of a list. */
export function useRowKeys() {
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => {
    const press = (e: KeyboardEvent) => {
      const step = { j: 1, k: -1 }[e.key.toLowerCase()];
      if (!step || e.ctrlKey || e.metaKey || e.altKey || isTyping(e) || !list.current) {
        return;
      }
      const rows = [...list.current.children];
      const at = rows.findIndex((row) => row.contains(document.activeElement));
      const next = at < 0 ? 0 : Math.min(Math.max(at + step, 0), rows.length - 1);
      rows[next]?.querySelector<HTMLElement>(".task-button > button, .task-button > a > button")?.focus();
      rows[next]?.scrollIntoView({ block: "nearest" });
    };
    document.addEventListener("keydown", press);
    return () => document.removeEventListener("keydown", press);
  }, []);
  return list;
}
