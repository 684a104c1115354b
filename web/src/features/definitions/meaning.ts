// An answer in a procedure has a meaning, such as consent or refusal (internal/procedure/flow/meaning.go). This file
// sets the meaning, and the settings that follow from it.
import { newAnswer, refusal, withRefusal, withRejectedEnd } from "./create";
import { placeOf, placesOf, putLine, reachOf } from "./order";
import { mapAnswers, withTarget } from "./references";
import type { Answer, Definition, Meaning, Stage } from "./types";

export const meanings: Record<Meaning, string> = {
  consent: "同意",
  refusal: "不同意",
  return: "退回",
  done: "完成或转交",
};

export const answersOf = (d: Definition) => placesOf(d).flatMap((p) => p.line.ask?.answers ?? []);

export const isCosigned = (s: Stage) => s.sign === "all" || s.sign === "in_turn" || s.sign === "quorum";

/**
 * Gives an answer a meaning. One that has led to the next line then leads where the meaning says: a refusal to the end without
 * approval, and a return to the stage before.
 */
export function withMeaning(old: Definition, stage: string, code: string, means: Meaning): Definition {
  const at = placeOf(old, stage);
  const ask = at?.line.ask;
  const answer = ask?.answers.find((a) => a.answer === code);
  if (!at || !ask || !answer) {
    return old;
  }
  const refuses = means === "refusal";
  const [d, rejected] = refuses && !answer.then ? withRejectedEnd(old, reachOf(old, at)) : [old, undefined];
  const before = at.list.slice(0, at.index).filter((l) => l.ask);
  const usual = means === "return" ? before.at(-1)?.name : rejected;
  const changed: Answer = {
    ...withTarget(answer, answer.then || usual),
    means,
    danger: refuses || (answer.means !== "refusal" && answer.danger) || undefined,
    opinion: refuses || means === "return" || answer.opinion,
    overrules: refuses ? undefined : answer.overrules,
  };
  const next = mapAnswers(d, (a, l) => (l.name === stage && a.answer === code ? changed : a));
  const endsSigning = refuses && isCosigned(ask) && !ask.answers.some((a) => a.answer === refusal);
  return endsSigning ? withRefusal(next, stage, code) : next;
}

/** Adds an answer with a meaning to a stage. */
export function addAnswer(d: Definition, stage: string, means: Meaning): Definition {
  const line = placeOf(d, stage)?.line;
  if (!line?.ask) {
    return d;
  }
  const answer = newAnswer(d, line.ask, means === "done" ? "已办理" : meanings[means]);
  const added = putLine(d, { ...line, ask: { ...line.ask, answers: [...line.ask.answers, answer] } });
  return withMeaning(added, stage, answer.answer, means);
}
