// Objections to a display (公示异议) and the stage that investigates them.

import { addLine, refusal, unused } from "./create";
import { placeOf, placesOf, putLine, withoutLine } from "./order";
import { withTarget } from "./references";
import type { Definition } from "./types";

const does = "核查公示期间收到的异议";

/** Lets a display take objections, and adds their stage after it: go on, display again, or refuse. */
export function withObjections(old: Definition, name: string): Definition {
  const at = placeOf(old, name);
  if (!at?.line.show) {
    return old;
  }
  const [d, stage] = addLine(old, { parent: at.parent, lane: at.lane, index: at.index + 1 }, "approve");
  const ask = placeOf(d, stage)?.line.ask;
  if (!ask) {
    return old;
  }
  const titles = placesOf(old).flatMap((p) => p.line.ask?.title ?? []);
  const answers = [
    { answer: "agree", label: "异议不成立，继续办理" },
    withTarget({ answer: "again", label: "重新公示", opinion: true }, name),
    ...ask.answers.filter((a) => a.answer === refusal).map((a) => ({ ...a, label: "异议成立，不予批准" })),
  ];
  const investigates = putLine(d, { name: stage, ask: { ...ask, title: unused("核查异议", titles), does, answers } });
  return putLine(investigates, { ...at.line, show: { ...at.line.show, objections: stage } });
}

/** The stage goes too if it was added for these objections: every case would come to it otherwise. */
export function withoutObjections(old: Definition, name: string): Definition {
  const line = placeOf(old, name)?.line;
  if (!line?.show?.objections) {
    return old;
  }
  const stage = line.show.objections;
  const d = putLine(old, { ...line, show: { ...line.show, objections: undefined } });
  const added =
    placeOf(d, stage)?.line.ask?.does === does && !placesOf(d).some((p) => p.line.show?.objections === stage);
  return added ? withoutLine(d, stage) : d;
}
