// What is typed and not yet acknowledged. It outlives the tab: an old phone closes the browser to make room for its camera.

import { ApiError } from "../../api/errors";
import { newKey } from "../../lib/ids";
import { type Filing, file, type Receipt } from "./api";
import type { Values } from "./form";
import { dropPapers } from "./papers";
import { blankPicture } from "./pictures";
import { read, write } from "./storage";

export interface Draft {
  /**
   * The Idempotency-Key, and the secret of which the code is made. It stays when the words change: a report that has arrived
   * unacknowledged is then not filed again for the sake of a corrected word.
   */
  key: string;
  typed: Values;
  /** What was sent under the key and may have arrived. */
  unsure: Sent[];
  at: number;
}

/** What the server knows a filing by. */
export interface Sent {
  form: string;
  pictures: number;
  papers?: number;
  title: string;
}

/** Others may use the phone, and a draft can hold a telephone number. */
const lasts = 7 * 86400_000;

export function newDraft(): Draft {
  return { key: newKey(), typed: {}, unsure: [], at: Date.now() };
}

/** The drafts by the kind of their form; those that are too old are removed on the way. */
export function drafts(): Record<string, Draft> {
  const all = read<Record<string, Draft>>("drafts") ?? {};
  for (const [kind, draft] of Object.entries(all)) {
    if (!(Date.now() - draft?.at < lasts)) {
      delete all[kind];
      write("drafts", all);
      savePictures(kind, []);
      dropPapers(kind);
    }
  }
  return all;
}

export function saveDraft(kind: string, draft: Draft | undefined): void {
  write("drafts", { ...drafts(), [kind]: draft && { ...draft, at: Date.now() } });
  if (!draft) {
    savePictures(kind, []);
    dropPapers(kind);
  }
}

/** The name of a supplement among the drafts. */
export function supplementDraft(code: string, task = ""): string {
  return `${code} ${task}`;
}

export function dropSupplements(code: string): void {
  for (const name of Object.keys(drafts()).filter((n) => n.startsWith(supplementDraft(code)))) {
    saveDraft(name, undefined);
  }
}

/** Pictures lie apart, so that no keystroke writes them again and the words are kept where they find no room. */
export function savePictures(kind: string, pictures: string[]): void {
  write(`pictures.${kind}`, pictures.length > 0 ? pictures : undefined);
}

export function savedPictures(kind: string): string[] {
  return read<string[]>(`pictures.${kind}`) ?? [];
}

/** The server has a filing under this key, with other words. */
export function isTaken(error: unknown): boolean {
  return error instanceof ApiError && error.code === "idempotency.conflict";
}

/**
 * Finds the receipt of the earlier attempt that has taken the key; none: it was sent from another tab. Nothing can be filed under that key
 * any more, so blank pictures stand in for those that went with it.
 */
export async function findReceipt(draft: Draft, filing: Filing): Promise<{ receipt: Receipt; sent: Sent } | undefined> {
  for (const sent of draft.unsure) {
    try {
      const pictures = Array.from({ length: sent.pictures }, blankPicture);
      const papers = Array.from({ length: sent.papers ?? 0 }, blankPicture);
      return { sent, receipt: await file({ ...filing, form: sent.form, pictures, papers }, draft.key, () => {}) };
    } catch (error) {
      if (!isTaken(error)) {
        throw error;
      }
    }
  }
  return undefined;
}
