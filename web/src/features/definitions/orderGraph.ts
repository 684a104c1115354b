// The order of a draft as a graph. Unlike the graph of a published procedure, it has every line, also while the draft has flaws.
// A jump is drawn as arrows, and listed below its phase.
import { isSameValue } from "../../lib/form";
import type { Edge, Graph, Step } from "../flow/types";
import { resume } from "./change";
import { endings, titleOf } from "./labels";
import { fieldOf, laneName, listsOf, type Placed, placeOf, placesOf, type Spot } from "./order";
import { allStaff, filer, leaderTitles } from "./people";
import type { Definition, Line, Post } from "./types";

/** The ids of the two steps that are no lines: the filing, and the place where an order without an ending stops. */
export const start = "@start";
export const unfinished = "@unfinished";

/** A place where a line can be inserted, with the label of its button. */
export interface Gap {
  spot: Spot;
  label: string;
}

interface Way extends Edge {
  gap?: Gap;
  /** It belongs to the main way through the order. A line that the main way does not reach is a detour. */
  usual?: boolean;
}

export const gapAfter = ({ parent, lane, index, no }: Placed): Gap => ({
  spot: { parent, lane, index: index + 1 },
  label: `在第 ${no} 步后面加一步`,
});

/** Returns the graph of a draft. With `onInsert`, each line that passes a gap of the order has a ＋. */
export function graphOf(d: Definition, posts: Post[], onInsert?: (gap: Gap) => void): Graph {
  const places = placesOf(d);
  const first: Way = {
    from: start,
    to: places[0]?.name ?? unfinished,
    usual: true,
    gap: { spot: { index: 0 }, label: "在最前面加一步" },
  };
  const direct = [first, ...places.filter((p) => !p.line.go).flatMap((p) => waysFrom(p, places))];
  const ways = [...direct, ...waysToChanges(places)].flatMap((way) => followJumps(way, places, []));
  const usual = new Set([start]);
  for (const id of usual) {
    for (const way of ways.filter((w) => w.from === id && w.usual)) {
      usual.add(way.to);
    }
  }
  const postName = (role?: string) => [...posts, ...allStaff].find((p) => p.role === role)?.name;
  const starters = [...d.starts.map(postName), d.public && "居民"].filter(Boolean).join("、");
  let phase = segmentOf(places) ?? "办理";
  const steps: Step[] = [{ id: start, phase, title: "发起", note: starters }];
  for (const p of places) {
    const { ask, open, show, end, when, go } = p.line;
    const segment = segmentOf(places.filter((inner) => inner === p || inner.within.includes(p)));
    if (usual.has(p.name)) {
      phase = segment ?? phase;
    }
    const who = (ask ?? open)?.who;
    const note = [
      when?.length && "有条件",
      ask?.system ?? (who?.at === filer ? "发起人本人" : who?.leader ? leaderTitles[who.leader] : postName(who?.role)),
      ask?.supplement && "可补正",
      show?.hearing && "收异议",
      end?.letter && "书面告知",
    ];
    const source = steps.find((s) => ways.some((way) => way.from === s.id && way.to === p.name));
    // A detour stands in its own phase, or else near the first line that leads to it. A jump is listed in the phase of its target.
    const near = steps.find((s) => s.id === go) ?? source;
    steps.push({
      id: p.name,
      phase: usual.has(p.name) ? phase : (segment ?? near?.phase ?? phase),
      title: `${p.no} ${shortTitleOf(d, p.line)}`,
      note: note.filter(Boolean).join("，"),
      end: Boolean(end),
      aside: !go && !usual.has(p.name),
      optional: Boolean(go),
    });
  }
  if (ways.some((way) => way.to === unfinished)) {
    steps.push({ id: unfinished, phase, title: "还没有办结", end: true });
  }
  const titles = [...new Set(steps.map((s) => s.phase))];
  const positionOf = (id: string) => {
    const index = steps.findIndex((s) => s.id === id);
    return titles.indexOf(steps[index]?.phase ?? "") * steps.length + index;
  };
  /** Returns the step of the usual way at which the detour to a step begins. */
  const originOf = (id: string): string => {
    const before = steps.slice(
      0,
      steps.findIndex((s) => s.id === id),
    );
    const source = before.find((s) => ways.some((way) => way.from === s.id && way.to === id));
    return usual.has(id) || !source ? id : originOf(source.id);
  };
  // A detour leads back only if it rejoins the usual way no further on than it has left it.
  const leadsBack = (from: string, to: string) =>
    from !== to && positionOf(to) <= positionOf(usual.has(to) ? originOf(from) : from);
  return {
    phases: titles.map((title) => ({ id: title, title })),
    steps,
    listLead: "跳转",
    edges: ways.map(({ from, to, label, gap }) => ({
      from,
      to,
      label,
      back: leadsBack(from, to) && !steps.some((s) => s.id === to && s.end),
      insert: gap && onInsert && { label: gap.label, onClick: () => onInsert(gap) },
    })),
  };
}

/** Returns the line that begins the execution, beside which changes are drawn. */
const executionOf = (places: Placed[]) => places.find((p) => p.line.phase)?.name ?? start;

function waysToChanges(places: Placed[]): Way[] {
  return places
    .filter((p) => p.line.ask?.anytime)
    .map((p) => ({ from: executionOf(places), to: p.name, label: "随时" }));
}

/** Continues a way that leads to a jump to the lines at which a case arrives. `passed` are the jumps that it has come through. */
function followJumps(way: Way, places: Placed[], passed: Placed[]): Way[] {
  const jump = places.find((p) => p.name === way.to);
  if (!jump?.line.go) {
    return [way];
  }
  if (passed.includes(jump)) {
    return [];
  }
  const { go, when } = jump.line;
  const follow = (onward: Way) => followJumps(onward, places, [...passed, jump]);
  if (!when?.length) {
    return go === resume ? [{ ...way, to: executionOf(places) }] : follow({ ...way, to: go });
  }
  // A condition that has just failed fails again.
  const hasFailed = passed.some((p) => way.to !== p.line.go && isSameValue(p.line.when, when));
  const to = go === resume ? executionOf(places) : go;
  const taken = hasFailed ? [] : follow({ from: way.from, to, label: way.label || "符合条件" });
  return [...follow({ ...way, to: nextOf(jump) }), ...taken];
}

function shortTitleOf(d: Definition, line: Line): string {
  const target = placeOf(d, line.go);
  if (line.go && target) {
    return `${summarizeConditions(d, line)}到「${titleOf(d, target.line)}」`;
  }
  return line.end ? endings[line.end.state] : titleOf(d, line);
}

/** Says in a few words on what a jump depends: a single plain condition itself, or else what the first one looks at. */
function summarizeConditions(d: Definition, { when = [] }: Line): string {
  const [test] = when;
  if (!test) {
    return "";
  }
  const field = fieldOf(d, test.of);
  if (when.length === 1 && field?.type === "yes") {
    return `${test.not ? "没有勾" : "勾了"}「${field.title}」的`;
  }
  if (when.length === 1 && field?.type === "choice" && test.is?.length === 1) {
    return `${test.not ? "不是" : "是"}「${test.is[0]}」的`;
  }
  const subject = field?.title ?? placeOf(d, test.of)?.line.ask?.title;
  return subject ? `按「${subject}」的情况` : "按条件";
}

const segmentOf = (places: Placed[]) => places.find((p) => p.line.ask?.segment)?.line.ask?.segment;

/** Reports whether no case goes from a line to the one below it. */
function stops({ ask, end, when }: Line): boolean {
  const leavesByAnswer = ask && ask.answers.length > 0 && ask.answers.every((a) => a.then) && ask.silence !== "next";
  return Boolean(end || leavesByAnswer) && !when?.length;
}

/** Returns the line below p, or else the one below the nearest line around p. */
function nextOf(p: Placed): string {
  const followers = [...p.within, p].flatMap((q) => q.list[q.index + 1]?.name ?? []);
  return followers.at(-1) ?? unfinished;
}

function waysFrom(p: Placed, places: Placed[]): Way[] {
  const { line, name: from } = p;
  const { ask, end } = line;
  const next = nextOf(p);
  const lists = listsOf(line);
  const ways = lists.map((list, lane): Way => {
    const label = line.side ? `${laneName(lane)}路` : "";
    const gap = { spot: { parent: from, lane, index: 0 }, label: `在第 ${p.no} 步${label}里面加一步` };
    return { from, to: list[0]?.name ?? next, label, usual: true, gap };
  });
  if (lists.length === 0 && !stops(line)) {
    const onward = ask?.answers[0]?.then ? ask.answers.find((a) => !a.then) : undefined;
    const label = end ? "不符合" : (onward?.said ?? onward?.label);
    ways.push({ from, to: next, label, usual: true, gap: gapAfter(p) });
  }
  for (const [i, { then, said, label }] of (ask?.answers ?? []).entries()) {
    const senders = places.filter((q) => q.line.ask?.answers.some((a) => a.then === from)).map((q) => q.name);
    const targets = then === "back" ? senders : then ? [then] : [];
    ways.push(...targets.map((to) => ({ from, to, label: said ?? label, usual: i === 0 && stops(line) })));
  }
  ways.push(...(ask?.back ?? []).map((to) => ({ from, to, label: "退回" })));
  const { then, refuses } = line.show?.hearing ?? {};
  ways.push(...[then, refuses].flatMap((to) => (to ? { from, to, label: "异议成立" } : [])));
  if (ask?.silence && ask.silence !== "next") {
    ways.push({ from, to: ask.silence, label: "没有答复" });
  }
  const around = p.within.at(-1);
  if (around?.line.every && p.index === p.list.length - 1) {
    ways.push({ from, to: around.name, label: "下一期" });
  }
  return ways;
}
