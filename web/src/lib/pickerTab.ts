/**
 * Makes Tab leave an open picker without choosing. antd's pickers treat it like Enter and have no setting for that, so
 * the key is stopped before it reaches them. The browser still moves the focus.
 */
export function keepTabFromChoosing(page: Document): void {
  const stop = (e: KeyboardEvent) => {
    if (e.key === "Tab" && e.target instanceof Element && e.target.matches('[role="combobox"][aria-expanded="true"]')) {
      e.stopPropagation();
    }
  };
  page.addEventListener("keydown", stop, { capture: true });
}
