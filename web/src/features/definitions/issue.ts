// Defaults for the documents that a step of a procedure issues (procedure/flow/issue.go).
import { placeOf, putLine } from "./order";
import { mapTargets } from "./references";
import type { Definition } from "./types";

/** Completes a new document. One that stands before an end is issued on every way to that end; before a refusal it gives the reason. */
export function placeDocument(old: Definition, name: string): Definition {
  const at = placeOf(old, name);
  const next = at?.list[at.index + 1];
  if (!at?.line.issue || !next?.end || next.when?.length) {
    return old;
  }
  const d = mapTargets(old, (target) => (target === next.name ? name : target));
  if (next.end.state !== "rejected" && next.end.state !== "refused") {
    return d;
  }
  const text = `{case.filed}提出的申请（编号 {case.number}）未予批准。\n理由：{case.reason}${d.public ? "\n{case.appeal}" : ""}`;
  return putLine(d, { ...at.line, issue: { ...at.line.issue, text, signed: "{case.refuser}" } });
}

/** A closing letter begins addressed to the applicant by name, if the filing always has one. */
export function newLetter(d: Definition): { to?: string } {
  const filed = d.form.filter((f) => f.type === "text" && !f.at && !f.optional && !f.when?.length);
  const name = filed.find((f) => /^(申请人的?)?姓名|^申请人$/.test(f.title))?.name;
  return name ? { to: `{${name}}` } : {};
}
