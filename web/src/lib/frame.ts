import { withBase } from "./base";

/** Whether the console is shown in a frame of a portal. */
export function isFramed(): boolean {
  return window.self !== window.top;
}

/** Whether the browser keeps a session here. It tries a cookie with the attributes of the session's, and the storage for drafts. */
export function keepsSession(): boolean {
  const attributes = `Path=${withBase("/")}; ${window.location.protocol === "https:" ? "SameSite=None; Secure" : "SameSite=Lax"}`;
  const set = (age: number) => {
    // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API is newer than the browsers we support
    document.cookie = `gongzhi-probe=1; Max-Age=${age}; ${attributes}`;
  };
  try {
    window.sessionStorage.getItem("gongzhi-probe"); // throws where it is blocked
    set(10);
    const kept = document.cookie.includes("gongzhi-probe=");
    set(0);
    return kept;
  } catch {
    return false;
  }
}
