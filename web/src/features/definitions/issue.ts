// Defaults for the documents that a step of a procedure issues (internal/procedure/flow/issue.go).
import { fieldOf, mapLines, placeOf, putLine } from "./order";
import { mapTargets } from "./references";
import type { Definition, Field, Line } from "./types";

const turnsDown = ({ end }: Line) => end?.state === "rejected" || end?.state === "refused";

/**
 * Completes a new document. One that stands before an end is issued on every way to that end. Before a refusal it
 * gives the reason, in place of the closing letter.
 */
export function placeDocument(old: Definition, name: string): Definition {
  const at = placeOf(old, name);
  const next = at?.list[at.index + 1];
  if (!at?.line.issue || !next?.end || next.when?.length) {
    return old;
  }
  const d = mapTargets(old, (target) => (target === next.name ? name : target));
  if (!turnsDown(next)) {
    return d;
  }
  const text = `{case.filed}提出的申请（编号 {case.number}）未予批准。\n理由：{case.reason}${d.public ? "\n{case.appeal}" : ""}`;
  const withoutLetter = putLine(d, { ...next, end: { ...next.end, letter: undefined } });
  return putLine(withoutLetter, {
    ...at.line,
    issue: { ...at.line.issue, text, signed: "{case.refuser}", means: "refusal" },
  });
}

/** Returns the field with the applicant's name, if the filing always has one. */
function nameFieldOf(d: Definition): Field | undefined {
  const filed = d.form.filter((f) => f.type === "text" && !f.at && !f.optional && !f.when?.length);
  return filed.find((f) => /^(申请人的?)?姓名|^申请人$/.test(f.title));
}

/** A closing letter begins addressed to the applicant by name, if the filing always has one. */
export function newLetter(d: Definition): { to?: string } {
  const field = nameFieldOf(d);
  return field ? { to: `{${field.name}}` } : {};
}

/** Addresses the closing letters that have no addressee, if an edit gives the form its first field for the name. */
export function withAddressees(before: Definition, after: Definition): Definition {
  const field = nameFieldOf(before);
  // A title such as 申请人住址 passes through 申请人 while it is typed. What that has filled in is taken back.
  const wasHalfTyped = field?.title === "申请人" && /^申请人./.test(fieldOf(after, field.name)?.title ?? "");
  const was = newLetter(before).to;
  const now = newLetter(after).to;
  if (was === now || (field && !wasHalfTyped)) {
    return after;
  }

  return mapLines(after, (line) => {
    const { end } = line;
    if (!end?.letter || (end.letter.to || undefined) !== was) {
      return line;
    }
    return { ...line, end: { ...end, letter: { ...end.letter, to: now } } };
  });
}

/**
 * Gives a closing letter to each end that turns the application down and has no document before it. A resident reads
 * no opinions, and so learns the reason and the way of appeal only from a letter.
 */
export function withRefusalLetters(d: Definition): Definition {
  const order = d.order.map((line, i) => {
    if (!line.end || !turnsDown(line) || d.order[i - 1]?.issue) {
      return line;
    }
    return { ...line, end: { ...line.end, letter: line.end.letter ?? newLetter(d) } };
  });
  return { ...d, order };
}
