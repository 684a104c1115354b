// Earlier releases kept whole forms in the tab, with their proposed values and without the name of their user.
import type { FormData } from "../api/types";

const unownedKey = /^(correction|linked):/;

export function readUnownedDraft(key: string): FormData | undefined {
  return JSON.parse(sessionStorage.getItem(key) ?? "null") ?? undefined;
}

/** Removes the drafts that the next user of this tab would take for his own. */
export function forgetUnownedDrafts(): void {
  for (const key of Object.keys(sessionStorage).filter((name) => unownedKey.test(name))) {
    sessionStorage.removeItem(key);
  }
}
