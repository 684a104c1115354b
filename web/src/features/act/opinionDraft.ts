import { useMemo } from "react";

const prefix = "opinion:";

/** Whether a half-written opinion waits in this tab. */
export function hasOpinionDraft(): boolean {
  return Object.keys(sessionStorage).some((key) => key.startsWith(prefix));
}

/** Keeps a half-written opinion over a conflict, a reload and a lost line, in this tab only. */
export function useOpinionDraft(name: string) {
  return useMemo(() => {
    const key = `${prefix}${name}`;
    return {
      text: sessionStorage.getItem(key) ?? "",
      keep: (text: string) => {
        if (text) {
          sessionStorage.setItem(key, text);
        } else {
          sessionStorage.removeItem(key);
        }
      },
      forget: () => sessionStorage.removeItem(key),
    };
  }, [name]);
}
