import type { Attachment, FormData } from "../../api/types";
import { type Typing, typingOf, typingOfMixedDraft } from "../../lib/typing";

interface Unsaved {
  /** Names the saved version that was being changed. */
  base: string;
  typed?: FormData;
  declined?: string[];
  /** Earlier releases kept the whole form, with its proposed values. */
  form?: FormData;
  files: Attachment[];
}

/** What a user has typed into a filing form and the server has not saved, kept in this tab over an expired sign-in. */
export function unsavedForm(user: string, kind: string) {
  const key = `form:${user}:${kind}`;
  const read = (base: string) => {
    const kept: Unsaved | null = JSON.parse(sessionStorage.getItem(key) ?? "null");
    return kept?.base === base ? kept : undefined;
  };
  return {
    /** Returns nothing for another draft, or for one that has been saved elsewhere since. */
    read,
    keep: (unsaved: Unsaved) => sessionStorage.setItem(key, JSON.stringify(unsaved)),
    forget: (base: string) => {
      if (read(base)) {
        sessionStorage.removeItem(key);
      }
    },
  };
}

export function typingOfUnsaved({ typed, declined, form = {} }: Unsaved): Typing {
  return typed ? { ...typingOf(typed), declined } : typingOfMixedDraft(form);
}

export const baseOf = (draft?: { id: string; version: number }) => (draft ? `${draft.id}:${draft.version}` : "new");
