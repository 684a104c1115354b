import type { ElectionBallot } from "../../api/types";
import type { Draft } from "./sheet";

/**
 * A count sheet that is typed but not submitted. It is kept in this tab for one user, so that the second person cannot
 * read it, and for one count, so that a recount starts empty.
 */
export function sheetDraft(user: string, number: string, { n, round }: ElectionBallot, station: string) {
  const count = round ? `${n}/${round}` : n;
  const key = `sheet:${user}:${number}:${count}:${station}`;
  return {
    read: (): Draft | null => JSON.parse(sessionStorage.getItem(key) ?? "null"),
    keep: (draft: Draft) => sessionStorage.setItem(key, JSON.stringify(draft)),
    forget: () => sessionStorage.removeItem(key),
  };
}
