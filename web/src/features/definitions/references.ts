// Keeps the references within a procedure definition consistent. Deleting an item also deletes what is meaningless
// without it. A reference whose removal would silently change behaviour (a jump, a condition, the readers of a private
// field) is kept, and the server's check reports it.

import { alternativesOf } from "./comparisons";
import { conditionOptions, namedOptions } from "./labels";
import { fieldOf, mapLines, placeOf, placesOf, replaced, withoutLine } from "./order";
import type { Answer, Choice, Definition, Line, Period, Stage, Test } from "./types";

function mapStages(d: Definition, change: (stage: Stage, line: Line) => Stage): Definition {
  return mapLines(d, (l) => (l.ask ? { ...l, ask: change(l.ask, l) } : l));
}

export function mapAnswers(d: Definition, change: (answer: Answer, line: Line) => Answer): Definition {
  return mapStages(d, (s, l) => ({ ...s, answers: s.answers.map((a) => change(a, l)) }));
}

export function mapTests(d: Definition, changeOne: (test: Test) => Test): Definition {
  const change = (t: Test): Test => changeOne(t.or ? { ...t, or: t.or.map(change) } : t);
  const under = <T extends { when?: Test[] }>(of: T): T => (of.when ? { ...of, when: of.when.map(change) } : of);
  const heard = (l: Line): Line =>
    l.show?.hearing
      ? { ...l, show: { ...l.show, hearing: { ...l.show.hearing, within: l.show.hearing.within?.map(under) } } }
      : l;
  const lines = mapStages(
    mapLines(d, (l) => heard(under(l))),
    (s) => ({
      ...s,
      within: s.within?.map(under),
      supplement: s.supplement && { ...s.supplement, within: s.supplement.within?.map(under) },
      silence_when: s.silence_when?.map(change),
      answers: s.answers.map(under),
    }),
  );
  return {
    ...lines,
    discreet: d.discreet?.map(change),
    urgent: d.urgent?.map(change),
    form: d.form
      .map(under)
      .map((f) => (f.computed?.bands ? { ...f, computed: { ...f.computed, bands: f.computed.bands.map(under) } } : f)),
    clocks: d.clocks?.map((k) => ({ ...k, within: k.within.map(under) })),
  };
}

function mapTexts(d: Definition, change: (text: string) => string): Definition {
  const lines = mapLines(d, (l) => ({
    ...l,
    show: l.show && { ...l.show, title: change(l.show.title), text: change(l.show.text) },
    copy: l.copy && { ...l.copy, why: change(l.copy.why) },
    issue: l.issue && {
      ...l.issue,
      title: change(l.issue.title),
      to: l.issue.to && change(l.issue.to),
      text: change(l.issue.text),
      signed: change(l.issue.signed),
    },
    end: l.end && {
      ...l.end,
      text: change(l.end.text),
      letter:
        l.end.letter && Object.fromEntries(Object.entries(l.end.letter).map(([part, text]) => [part, change(text)])),
    },
    phase: l.phase && change(l.phase),
    open: l.open && {
      ...l.open,
      write:
        l.open.write &&
        Object.fromEntries(Object.entries(l.open.write).map(([theirs, text]) => [theirs, change(text)])),
    },
  }));
  return { ...lines, title: change(d.title) };
}

export function namesOf(d: Definition): string[] {
  const named = namedOptions(d).map((o) => o.value);
  return [...[...d.form, ...(d.clocks ?? []), ...placesOf(d)].map((of) => of.name), ...named];
}

/**
 * Removes the references that an edit has made meaningless. Every edit passes through it, so no form has to do this.
 */
export function pruneReferences(before: Definition, after: Definition): Definition {
  const stays = new Set(namesOf(after));
  const gone = new Set(namesOf(before).filter((name) => !stays.has(name)));
  const kept = (name: string) => !gone.has(name.split(".")[0] ?? name); // a figure goes with its line
  const lost = (t: Test, value: string) =>
    !conditionOptions(after, t.of).some((o) => o.value === value) &&
    conditionOptions(before, t.of).some((o) => o.value === value);
  let d = mapTests(after, (t) => (t.is ? { ...t, is: t.is.filter((value) => !lost(t, value)) } : t));
  if (gone.size === 0) {
    return d;
  }
  d = mapTexts(d, (text) => text.replace(/\{([^}]*)\}/g, (whole, name: string) => (kept(name) ? whole : "")));
  d = mapAnswers(d, (a) => ({
    ...a,
    clocks: a.clocks?.filter((act) => kept(act.clock)),
    revises: a.revises?.filter(kept),
  }));
  const ifKept = (name?: string) => (name && kept(name) ? name : undefined);
  const leadingOn = <T extends { then?: string }>(from: T) => withTarget(from, ifKept(from.then));
  d = mapLines(d, (l) => ({
    ...l,
    show: l.show && {
      ...l.show,
      objections: ifKept(l.show.objections),
      hearing: l.show.hearing && { ...leadingOn(l.show.hearing), refuses: ifKept(l.show.hearing.refuses) },
    },
    ask: l.ask && {
      ...l.ask,
      back: l.ask.back?.filter(kept),
      updates: l.ask.updates?.filter(kept),
      adopts: l.ask.adopts && Object.fromEntries(Object.entries(l.ask.adopts).filter((pair) => pair.every(kept))),
      payment: l.ask.payment && {
        amount: ifKept(l.ask.payment.amount),
        limit: ifKept(l.ask.payment.limit),
        payees: l.ask.payment.payees?.filter(kept),
        bank: ifKept(l.ask.payment.bank),
        accounts: l.ask.payment.accounts?.filter(kept),
        until: l.ask.payment.until?.filter(kept),
      },
      supplement: l.ask.supplement && leadingOn(l.ask.supplement),
    },
    every: l.every && { ...l.every, from: ifKept(l.every.from) },
    issue: l.issue && { ...l.issue, encloses: l.issue.encloses?.filter(kept) },
    call: l.call && { ...l.call, fields: l.call.fields?.filter(kept), private: l.call.private?.filter(kept) },
    // The first field names the row: the second must not take its place unasked.
    enter: l.enter && { ...l.enter, fields: l.enter.fields.filter((name, i) => i === 0 || kept(name)) },
    open: l.open && {
      ...l.open,
      take: l.open.take && Object.fromEntries(Object.entries(l.open.take).filter(([, ours]) => kept(ours))),
    },
  }));
  return {
    ...d,
    concerned: ifKept(d.concerned),
    clocks: d.clocks?.map((k) => ({ ...k, from: ifKept(k.from), until: ifKept(k.until) })),
    triage: ifKept(d.triage),
    form: d.form.map((f) => ({
      ...f,
      within: ifKept(f.within),
      lists: ifKept(f.lists),
      shared: ifKept(f.shared),
      // An empty list would open the field to all.
      only: f.only?.some(kept) ? f.only.filter(kept) : f.only,
    })),
  };
}

/** What led to a line that only passes the case on leads to the line after it. */
export function removeLine(d: Definition, name: string): Definition {
  const at = placeOf(d, name);
  const next = at?.list[at.index + 1]?.name;
  const rest = withoutLine(d, name);
  if (!at || !next || at.line.ask || at.line.end || at.line.go) {
    return rest;
  }
  return mapTargets(rest, (target) => (target === name ? next : target));
}

/** Changes where jumps, answers, silence and upheld objections lead. */
export function mapTargets(d: Definition, to: (target?: string) => string | undefined): Definition {
  const led = mapLines(d, (l) => ({
    ...l,
    go: to(l.go),
    ask: l.ask && { ...l.ask, silence: to(l.ask.silence) },
    show: l.show?.hearing ? { ...l.show, hearing: { ...l.show.hearing, refuses: to(l.show.hearing.refuses) } } : l.show,
  }));
  return mapAnswers(led, (a) => withTarget(a, to(a.then)));
}

export function removeClock(d: Definition, name: string): Definition {
  const acts = placesOf(d).filter((p) => p.line.clock?.clock === name);
  return { ...acts.reduce((rest, p) => removeLine(rest, p.name), d), clocks: d.clocks?.filter((k) => k.name !== name) };
}

/** An answer, a supplement (补正) or a hearing with where it leads; absent: where it usually does. */
export function withTarget<T extends { then?: string }>(from: T, to: string | undefined): T {
  // biome-ignore lint/suspicious/noThenProperty: the word of the format; a text does not make a promise
  return { ...from, then: to };
}

function renamed(d: Definition, of: string, from: string, to: string): Definition {
  return mapTests(d, (t) =>
    t.of === of && t.is ? { ...t, is: [...new Set(t.is.map((value) => (value === from ? to : value)))] } : t,
  );
}

/** Conditions name choices and their groups by their words, and follow them. */
export function putChoice(d: Definition, name: string, index: number, choice: Choice): Definition {
  const old = fieldOf(d, name)?.choices?.[index];
  let next: Definition = {
    ...d,
    form: d.form.map((f) => (f.name === name ? { ...f, choices: replaced(f.choices ?? [], index, choice) } : f)),
  };
  for (const [from, to] of [
    [old?.title, choice.title],
    [old?.group, choice.group],
  ]) {
    // A choice that joins another group does not hand that group the conditions of its former one.
    const known = (of: Definition, value: string) => conditionOptions(of, name).some((o) => o.value === value);
    if (from && to && !known(next, from) && !known(d, to)) {
      next = renamed(next, name, from, to);
    }
  }
  return next;
}

/** Gives an answer another code, which the conditions on its stage follow. */
export function recode(d: Definition, stage: string, from: string, to: string): Definition {
  const coded = mapAnswers(d, (a, l) => (l.name === stage && a.answer === from ? { ...a, answer: to } : a));
  return renamed(coded, stage, from, to);
}

/** Whether the law has fixed a figure of a line: it stays, with its conditions and with where it leads. */
export function isFixed(d: Definition, l: Line): boolean {
  const acts = [l.clock, ...(l.ask?.answers ?? []).flatMap((a) => a.clocks ?? [])];
  const periods: (Period | undefined)[] = [
    ...(l.ask?.within ?? []),
    l.show?.for,
    l.wait?.for,
    l.every?.period,
    ...acts.map((act) => act?.by),
    ...(d.clocks ?? []).flatMap((k) => (acts.some((a) => a?.do === "start" && a.clock === k.name) ? k.within : [])),
  ];
  return [...periods, l.open, ...(l.when ?? [])].some((figure) => figure?.fixed);
}

/** Whether a line is fixed, or one within it. */
export function holdsFixed(d: Definition, name: string): boolean {
  return placesOf(d).some((p) => isFixed(d, p.line) && [p, ...p.within].some((o) => o.name === name));
}

/** The conditions that the law has fixed: the fields and the choices that they name must stay. */
export function fixedTests(d: Definition): Test[] {
  return placesOf(d).flatMap((p) => (isFixed(d, p.line) ? (p.line.when ?? []).flatMap(alternativesOf) : []));
}

/** Whether a field, a condition or a return names a stage. */
export function isReferredTo(d: Definition, name: string): boolean {
  const isTested = JSON.stringify(d).includes(`"of":"${name}"`);
  return isTested || d.form.some((f) => f.at === name) || placesOf(d).some((p) => p.line.ask?.back?.includes(name));
}
