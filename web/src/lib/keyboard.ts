/** Whether a key event belongs to an input or an open dialog, so that page shortcuts must ignore it. */
export function isTyping(e: KeyboardEvent): boolean {
  const at = e.target instanceof Element ? e.target : undefined;
  return (
    e.isComposing ||
    Boolean(
      at?.closest(
        "input:not([type=checkbox]):not([type=radio]), textarea, select, [contenteditable=true], [role=combobox]",
      ),
    ) ||
    Boolean(document.querySelector(".ant-drawer-open, .ant-modal-wrap"))
  );
}
