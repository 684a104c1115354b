import type { KeyboardEvent } from "react";

/** A form's key handler: Enter ends a date or an amount, and does not submit the form. */
export function preventSubmitOnEnter(e: KeyboardEvent) {
  if (e.key === "Enter" && e.target instanceof HTMLInputElement) {
    e.preventDefault();
  }
}

/** The same for a short form, which Enter submits from any field but a date. */
export function preventSubmitOnDate(e: KeyboardEvent) {
  if (e.target instanceof HTMLElement && e.target.closest(".ant-picker")) {
    preventSubmitOnEnter(e);
  }
}
