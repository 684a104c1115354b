// The order of a draft as a graph. Unlike the graph of a published procedure, it has every line as a step, also while the draft has flaws.
import type { Edge, Graph, Step } from "../flow/types";
import { endings, titleOf } from "./labels";
import { laneName, listsOf, type Placed, placeOf, placesOf, type Spot } from "./order";
import type { Definition, Line, Post } from "./types";

/** The ids of the two steps that are no lines: the filing, and the place where an order without an ending stops. */
export const start = "@start";
export const unfinished = "@unfinished";

/** A stage without a phase begins a new column after so many steps. */
const longestPhase = 6;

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
  const ways = [first, ...places.flatMap((p) => waysFrom(p, places))];
  const usual = new Set([start]);
  for (const id of usual) {
    for (const way of ways.filter((w) => w.from === id && w.usual)) {
      usual.add(way.to);
    }
  }
  const postName = (role?: string) => posts.find((p) => p.role === role)?.name;
  const starters = [...d.starts.map(postName), d.public && "居民"].filter(Boolean).join("、");
  let phase = segmentOf(places) ?? "办理";
  const steps: Step[] = [{ id: start, phase, title: "发起", note: starters }];
  for (const p of places) {
    const { ask, open, end, when } = p.line;
    const segment = segmentOf(places.filter((inner) => inner === p || inner.within.includes(p)));
    const isFull = steps.filter((s) => s.phase === phase && !s.aside).length >= longestPhase;
    if (usual.has(p.name)) {
      phase = segment ?? (isFull && ask && !p.parent ? `第 ${p.no} 步起` : phase);
    }
    const note = [when?.length && "有条件", ask?.system ?? postName((ask ?? open)?.who?.role)];
    steps.push({
      id: p.name,
      phase: usual.has(p.name) ? phase : (phaseOfDetour(p, segment, ways, steps) ?? phase),
      title: `${p.no} ${shortTitleOf(d, p.line)}`,
      note: note.filter(Boolean).join("，"),
      end: Boolean(end),
      aside: !usual.has(p.name),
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
  return {
    phases: titles.map((title) => ({ id: title, title })),
    steps,
    edges: ways.map(({ from, to, label, gap }) => ({
      from,
      to,
      label,
      back: positionOf(to) < positionOf(from) && !steps.some((s) => s.id === to && s.end),
      insert: gap && onInsert && { label: gap.label, onClick: () => onInsert(gap) },
    })),
  };
}

/** A detour of several lines is a column of its own. A single line stands in its phase, or near the first line that leads to it. */
function phaseOfDetour(p: Placed, segment: string | undefined, ways: Way[], before: Step[]): string | undefined {
  const leadsHere = (step: Step, way: Way) => way.from === step.id && way.to === p.name;
  const above = before.find((s) => s.aside && ways.some((way) => way.gap && leadsHere(s, way)));
  const below = p.list[p.index + 1];
  if (!above && !stops(p.line) && below && !below.end) {
    return `第 ${p.no} 步起`;
  }
  const source = above ?? before.find((s) => ways.some((way) => leadsHere(s, way)));
  return source?.aside ? source.phase : (segment ?? source?.phase);
}

function shortTitleOf(d: Definition, line: Line): string {
  const target = placeOf(d, line.go);
  if (line.go && target) {
    return `转到第 ${target.no} 步`;
  }
  return line.end ? endings[line.end.state] : titleOf(d, line);
}

const segmentOf = (places: Placed[]) => places.find((p) => p.line.ask?.segment)?.line.ask?.segment;

/** Reports whether no case goes from a line to the one below it. */
function stops({ ask, end, go, when }: Line): boolean {
  const leavesByAnswer = ask && ask.answers.length > 0 && ask.answers.every((a) => a.then) && ask.silence !== "next";
  return Boolean(end || go || leavesByAnswer) && !when?.length;
}

/** Returns the line below p, or else the one below the nearest line around p. */
function nextOf(p: Placed): string {
  const followers = [...p.within, p].flatMap((q) => q.list[q.index + 1]?.name ?? []);
  return followers.at(-1) ?? unfinished;
}

function waysFrom(p: Placed, places: Placed[]): Way[] {
  const { line, name: from } = p;
  const { ask, go, end, when } = line;
  const next = nextOf(p);
  const lists = listsOf(line);
  const ways = lists.map((list, lane): Way => {
    const label = line.side ? `${laneName(lane)}路` : "";
    const gap = { spot: { parent: from, lane, index: 0 }, label: `在第 ${p.no} 步${label}里面加一步` };
    return { from, to: list[0]?.name ?? next, label, usual: true, gap };
  });
  if (lists.length === 0 && !stops(line)) {
    const label = go || end ? "不符合" : ask?.answers[0]?.then && ask.answers.find((a) => !a.then)?.label;
    ways.push({ from, to: next, label, usual: true, gap: gapAfter(p) });
  }
  if (go) {
    ways.push({ from, to: go, label: when?.length ? "符合" : undefined, usual: !when?.length });
  }
  for (const [i, { then, said, label }] of (ask?.answers ?? []).entries()) {
    const senders = places.filter((q) => q.line.ask?.answers.some((a) => a.then === from)).map((q) => q.name);
    const targets = then === "back" ? senders : then ? [then] : [];
    ways.push(...targets.map((to) => ({ from, to, label: said ?? label, usual: i === 0 && stops(line) })));
  }
  ways.push(...(ask?.back ?? []).map((to) => ({ from, to, label: "退回" })));
  if (ask?.silence && ask.silence !== "next") {
    ways.push({ from, to: ask.silence, label: "没有答复" });
  }
  const around = p.within.at(-1);
  if (around?.line.every && p.index === p.list.length - 1) {
    ways.push({ from, to: around.name, label: "下一期" });
  }
  return ways;
}
