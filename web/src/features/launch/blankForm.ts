import type { Finding, FormData } from "../../api/types";
import { isSameValue } from "../../lib/form";
import { valueAt } from "../../lib/typing";

/** Drops the warnings about empty fields from a new form, unless it could be sent as it is. */
export function findingsOfBlank(findings: Finding[], form: FormData): Finding[] {
  if (!findings.some((f) => f.level === "block")) {
    return findings;
  }
  const isEmpty = (field: string) => isSameValue(valueAt(form, field.split(".")), undefined);
  return findings.filter((f) => !(f.level === "warn" && f.field && isEmpty(f.field)));
}
