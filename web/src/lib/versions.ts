import type { Filing } from "../api/types";
import { isSameValue } from "./form";

/** Whether a correction (更正) has changed a field. */
export function isCorrected({ versions = [] }: Filing, field: string): boolean {
  return versions.some((v, i) => v.correction && !isSameValue(versions[i - 1]?.form[field], v.form[field]));
}
