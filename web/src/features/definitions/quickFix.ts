// One-click fixes for those errors in a draft procedure that have one obvious solution. The server checks the result
// like any other edit.
import { addLine } from "./create";
import { answersOf } from "./meaning";
import { listsOf, type Placed, placeOf, placesOf, putLine } from "./order";
import { mapAnswers } from "./references";
import type { Act, Answer, Definition, Flaw } from "./types";

export interface QuickFix {
  label: string;
  mended: Definition;
}

export function quickFixOf(d: Definition, flaw: Flaw): QuickFix | undefined {
  if (flaw.code === "order.open_end") {
    return { label: "在末尾添加办结步骤", mended: addLine(d, { index: d.order.length }, "end")[0] };
  }
  const line = placeOf(d, flaw.line)?.line;
  if (flaw.code === "consent.missing" && line && !answersOf(d).some((a) => a.means === "consent")) {
    return { label: "设为无需审批", mended: putLine(d, { ...line, unapproved: "本事项不属于审批事项" }) };
  }
  if (!flaw.clock || (flaw.code !== "clock.lost" && flaw.code !== "clock.held")) {
    return undefined;
  }
  const act: Act = { do: flaw.code === "clock.lost" ? "start" : "resume", clock: flaw.clock };
  const answers = leadingBack(d, flaw.clock, flaw.code === "clock.lost" ? "stopped" : "stands");
  const [first] = answers;
  if (!first) {
    return undefined;
  }
  const which = `「${first.label}」${answers.length > 1 ? `等 ${answers.length} 个答复` : ""}`;
  return {
    label: `${which}时${act.do === "start" ? "重新起算" : "恢复计时"}`,
    mended: mapAnswers(d, (a) => (answers.includes(a) ? { ...a, clocks: [...(a.clocks ?? []), act] } : a)),
  };
}

type Dial = "unbegun" | "runs" | "stands" | "stopped";

interface Exit {
  to: Placed;
  acts: Act[];
  answer?: Answer;
}

/** Returns the steps that can follow a step, ignoring conditions. */
function exitsOf(at: Placed, places: Placed[]): Exit[] {
  const next = [...at.within, at].flatMap((p) => p.list[p.index + 1] ?? []).pop()?.name;
  const to = (name: string | undefined, acts: Act[] = [], answer?: Answer) =>
    places.filter((p) => p.name === name).map((p): Exit => ({ to: p, acts, answer }));
  const { ask, clock, end, go, when } = at.line;
  const passed = when?.length ? to(next) : [];
  if (ask) {
    const answers = ask.answers.flatMap((a) => to(a.then || next, a.clocks, a));
    const silence = ask.silence ? to(ask.silence === "next" ? next : ask.silence) : [];
    return [...passed, ...answers, ...silence, ...(ask.back ?? []).flatMap((name) => to(name))];
  }
  const inner = listsOf(at.line).flatMap((list) => to(list[0]?.name));
  return [...passed, ...(end ? [] : inner.length > 0 ? inner : to(go || next, clock ? [clock] : []))];
}

/** The answers by which a case whose clock does not run first comes to a stage where it usually does. */
function leadingBack(d: Definition, clock: string, wrong: Dial): Answer[] {
  const places = placesOf(d);
  const dials = { start: "runs", resume: "runs", stop: "stopped", pause: "stands" } as const;
  const after = (dial: Dial, acts: Act[]) =>
    acts.reduce<Dial>((is, act) => (act.clock === clock && act.do !== "extend" ? dials[act.do] : is), dial);
  const walk = (goesOn: (at: Placed, dial: Dial, by?: Answer) => boolean) => {
    const seen = new Map<string, Set<Answer | undefined>>();
    const visit = (at: Placed, dial: Dial, by?: Answer) => {
      const answers = seen.get(`${at.name} ${dial}`) ?? new Set();
      if (answers.has(by)) {
        return;
      }
      seen.set(`${at.name} ${dial}`, answers.add(by));
      for (const exit of goesOn(at, dial, by) ? exitsOf(at, places) : []) {
        // Only an answer that finds the clock so can be the one to mend it.
        const last = at.line.ask ? exit.answer : by;
        visit(exit.to, after(dial, exit.acts), dial === wrong ? last : undefined);
      }
    };
    if (places[0]) {
      visit(places[0], "unbegun");
    }
    return seen;
  };
  const all = walk(() => true);
  const found = new Set<Answer>();
  walk((at, dial, by) => {
    const comesBack = Boolean(at.line.ask) && dial === wrong && all.has(`${at.name} runs`);
    if (comesBack && by) {
      found.add(by);
    }
    return !comesBack;
  });
  return [...found];
}
