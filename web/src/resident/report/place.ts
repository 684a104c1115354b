import { useCallback, useEffect, useState } from "react";
import type { Receipt } from "./api";
import { plainCode } from "./code";
import type { SavedReport } from "./savedReports";

/** A screen. It is kept in the browser's history, so that a reload stays on it and the phone's back key leaves it, not the page. */
export type Place =
  | { at: "home" }
  | { at: "form"; kind: string }
  | { at: "receipt"; receipt: Receipt; title: string; changed: boolean; application?: boolean }
  | { at: "notice"; id: string }
  | { at: "objected"; report: SavedReport }
  | { at: "code"; typed?: string }
  // `correcting` is set during a supplement (补正). Browsers keep a place in their history, so the name stays.
  | { at: "follow"; code: string; correcting?: boolean };

/** With `instead` the back key does not lead to the screen that is left: a form that was sent, a code that was forgotten. */
export type Navigate = (to: Place, how?: "instead") => void;

export function usePlace(): [Place, Navigate] {
  const [place, setPlace] = useState(present);
  useEffect(() => {
    const moved = () => setPlace(present());
    window.addEventListener("popstate", moved); // also when another link is opened in the same tab
    return () => window.removeEventListener("popstate", moved);
  }, []);
  const go = useCallback<Navigate>((to, how) => {
    // The code of a link leaves the address; what the notice board has chosen stays.
    const address = window.location.pathname + window.location.search;
    window.history[how ? "replaceState" : "pushState"](to, "", address);
    setPlace(to);
  }, []);
  return [place, go];
}

function present(): Place {
  let linked = window.location.hash.slice(1);
  try {
    linked = decodeURIComponent(linked);
  } catch {
    // A damaged link is read as it stands.
  }
  const code = plainCode(linked);
  if (code) {
    return /^\d{16}$/.test(code) ? { at: "follow", code } : { at: "code", typed: linked };
  }
  const kept: Place | null = window.history.state;
  const id = new URLSearchParams(window.location.search).get("notice");
  return kept?.at ? kept : id ? { at: "notice", id } : { at: "home" };
}
