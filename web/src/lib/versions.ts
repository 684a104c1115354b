import type { Filing } from "../api/types";
import { isSameValue } from "./form";

/**
 * Returns the index of the first version of a form that is news to whoever decides next: that of the last answer which changed the form.
 * The corrections made since then follow it, and do not hide it.
 */
export function firstRecentVersion({ versions = [] }: Filing): number {
  return Math.max(1, versions.map((v) => Boolean(v.correction)).lastIndexOf(false));
}

/** Whether a correction (更正) has changed a field. */
export function isCorrected({ versions = [] }: Filing, field: string): boolean {
  return versions.some((v, i) => v.correction && !isSameValue(versions[i - 1]?.form[field], v.form[field]));
}
