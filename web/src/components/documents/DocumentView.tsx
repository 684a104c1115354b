import { useLayoutEffect, useRef } from "react";
import "./documents.css";

/** Shows a page that the server made from a Word template. The server escapes all texts and writes no scripts. */
export function DocumentView({ html, small = false }: { html: string; small?: boolean }) {
  const holder = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const view = holder.current;
    if (!view) {
      return;
    }
    view.textContent = "";
    view.append(...new DOMParser().parseFromString(html, "text/html").body.childNodes);
    for (const sheet of view.querySelectorAll("section")) {
      sheet.tabIndex = 0; // on a phone a wide table is moved sideways, also by keys
    }
  }, [html]);
  return <div ref={holder} className={small ? "document-view document-small" : "document-view"} />;
}
