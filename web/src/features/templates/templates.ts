import { ApiError } from "../../api/errors";
import type { MessageTemplate, TemplateField, TemplateWords } from "../../api/types";

/** The parts of a notification template, as the server names them. */
export type Part = "subject" | "text";

export const partNames: Record<Part, string> = { subject: "标题", text: "正文" };

/** Returns the fields that a template may use. Only digests and the reminder of ending terms have a list of items. */
export function fieldsFor(kind: MessageTemplate["kind"], fields: TemplateField[]): TemplateField[] {
  const lists = kind === "daily" || kind === "weekly" || kind === "term_ends";
  return lists ? fields : fields.filter((f) => f.field !== "Items" && f.field !== "More");
}

/** Replaces the selection in a text, and returns the new text and caret position. */
export function inserted(text: string, from: number, to: number, what: string): { text: string; caret: number } {
  const [start, end] = [Math.min(from, to, text.length), Math.min(Math.max(from, to), text.length)];
  return { text: text.slice(0, start) + what + text.slice(end), caret: start + what.length };
}

/** Whether the template differs from the saved one. */
export function changedWords(kept: TemplateWords, now: TemplateWords): boolean {
  return kept.subject !== now.subject || kept.text !== now.text;
}

/** Returns an error message for each part that is empty. */
export function emptyParts(words: TemplateWords): Partial<Record<Part, string>> {
  const empty: Partial<Record<Part, string>> = {};
  for (const part of ["subject", "text"] as const) {
    if (!words[part].trim()) {
      empty[part] = `请填写${partNames[part]}`;
    }
  }
  return empty;
}

/** What the server refused, at the part it refused. */
export function refusedParts(error: unknown): Partial<Record<Part, string>> {
  const refused: Partial<Record<Part, string>> = {};
  if (error instanceof ApiError) {
    for (const { path, message } of error.fields) {
      if (path === "subject" || path === "text") {
        refused[path] ??= message;
      }
    }
  }
  return refused;
}

/** What the three samples of a preview are, in the order of the server. */
export const sampleNames = ["完整内容示例", "最简内容示例", "特殊符号示例"] as const;
