import type { Draft } from "./sheet";

/** A count sheet that is typed but not submitted. It is kept in this tab for one user, so that the second person cannot read it. */
export function sheetDraft(user: string, number: string, ballot: number, station: string) {
  const key = `sheet:${user}:${number}:${ballot}:${station}`;
  return {
    read: (): Draft | null => JSON.parse(sessionStorage.getItem(key) ?? "null"),
    keep: (draft: Draft) => sessionStorage.setItem(key, JSON.stringify(draft)),
    forget: () => sessionStorage.removeItem(key),
  };
}
