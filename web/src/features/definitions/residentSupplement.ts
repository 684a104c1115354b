import { placesOf } from "./order";
import type { Definition } from "./types";

/** Lets the applicant answer a supplement's stage, or not. The answers that lead there must then tell him what is missing. */
export function withResidentSupplement(old: Definition, stage: string, on: boolean): Definition {
  const d: Definition = JSON.parse(JSON.stringify(old));
  for (const { line, name, list } of placesOf(d)) {
    const answers = line.ask?.answers ?? [];
    const next = list[list.indexOf(line) + 1];
    const sends = answers.find((a) => !a.skips_form && !a.danger);
    for (const a of answers) {
      if (name === stage) {
        a.resident = on ? (a === sends ? "提交补正" : a.resident) : undefined;
      } else if (on && (a.then ? a.then === stage : next?.name === stage && !next.when?.length)) {
        a.told = a.opinion = true;
      }
    }
  }
  return d;
}
