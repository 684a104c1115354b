// Documents that a line issues (procedure/flow/issue.go).
import { mapLines, placeOf, placesOf } from "./order";
import { mapAnswers, withTarget } from "./references";
import type { Definition, Line } from "./types";

/** The stage that alone leads to a line, if it is always asked and answered. */
function decidingStage(d: Definition, name: string): Line | undefined {
  const at = placeOf(d, name);
  const before = at?.list[at.index - 1];
  const jumping = placesOf(d)
    .map((p) => p.line)
    .filter((l) => l.go === name || l.ask?.silence === name || l.ask?.answers.some((a) => a.then === name));
  const passesOn = before && (before.when?.length || !(before.end || before.go));
  const [only, ...others] = new Set([...jumping, ...(passesOn ? [before] : [])]);
  return only?.ask && others.length === 0 && !only.when?.length && !only.ask.silence ? only : undefined;
}

/** Completes a new document. One that stands before an end is issued on every way to that end, and the unit that decides signs it. */
export function placeDocument(old: Definition, name: string): Definition {
  const at = placeOf(old, name);
  const next = at?.list[at.index + 1];
  const to = (target?: string) => (target && next?.end && !next.when?.length && target === next.name ? name : target);
  const led = mapLines(old, (l) =>
    l.ask ? { ...l, ask: { ...l.ask, silence: to(l.ask.silence) } } : l.go ? { ...l, go: to(l.go) } : l,
  );
  const d = mapAnswers(led, (a) => withTarget(a, to(a.then)));
  const stage = at?.within.some((p) => p.line.each) ? undefined : decidingStage(d, name);
  return mapLines(d, (l) =>
    l.name === name && l.issue && stage ? { ...l, issue: { ...l.issue, signed: `{${stage.name}.unit}` } } : l,
  );
}
