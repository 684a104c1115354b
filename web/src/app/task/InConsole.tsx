import { useEffect, useRef } from "react";
import { Starting } from "../Fallbacks";

// The task page is a small separate build in which a user answers one task on a phone. This file switches from it to
// the full web application (the console) for everything that the small build lacks.

/** Whether the screen is as narrow as those for which the console has its phone layout. */
export function isPhone(): boolean {
  return window.matchMedia("(max-width: 767px)").matches;
}

/** The present address, marked so that the server answers it with the console. */
function consoleUrl(): string {
  const url = new URL(window.location.href);
  if (url.searchParams.has("act") || /\/login\/\w+$/.test(url.pathname)) {
    url.searchParams.set("console", "1");
  }
  url.hash = ""; // the browser would only scroll to it
  return url.href;
}

export function openConsole(): void {
  window.location.replace(consoleUrl());
}

/** Opens the console. It takes the place of every page that only the console has. */
export function ToConsole() {
  useEffect(openConsole, []);
  return <Starting />;
}

let answering = false;

/** Notes that the user has begun to answer, so that the page is no longer left without asking. */
export function noteAnswering(): void {
  answering = true;
}

/**
 * Takes the place of every component that the console loads on demand, such as a long form. If a task needs one from
 * the start, the console opens at once. If the user has begun to answer, a link is shown instead. Its `data-pending`
 * keeps the incomplete answer from being sent, and submitting follows the link.
 */
export default function InConsole() {
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (!answering) {
      return openConsole();
    }
    const form = link.current?.closest("form");
    link.current?.scrollIntoView({ block: "center" });
    form?.addEventListener("submit", openConsole);
    return () => form?.removeEventListener("submit", openConsole);
  }, []);
  return (
    <div className="ant-alert ant-alert-info stack" role="status">
      <p>
        {answering
          ? "该操作需查看材料或填写表单，请在完整页面中办理。已填写的意见将保留。"
          : "本待办需查看材料或填写表单，正在打开完整页面…"}
      </p>
      <a ref={link} className="ant-btn ant-btn-primary" href={consoleUrl()} data-pending="正在打开完整页面…">
        打开完整页面
      </a>
    </div>
  );
}
