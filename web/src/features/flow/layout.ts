// Lays out a graph: first the steps, then the lines between them, then the ＋ buttons and labels of the lines.
import type { Box, Point } from "./geometry";
import { Marks } from "./marks";
import { type Placement, placePhases } from "./place";
import { Router } from "./router";
import type { Edge, Graph } from "./types";

/** The line of one edge, or of several edges that join the same parallel group and the same step. */
export interface Line {
  edges: Edge[];
  back: boolean;
  taken: boolean;
  /** The two ends and the bends. */
  corners: Point[];
  /** It is absent where there is no room. */
  label?: { text: string; box: Box; upright: boolean };
  plus?: Box;
}

export interface Layout extends Placement {
  lines: Line[];
  /** The edges that are left out unless they are asked for. */
  further: Edge[];
}

/** A line before it is drawn. `within` is the frame of the parallel group in which it runs. */
interface Link {
  from: Box;
  to: Box;
  within?: Box;
  edges: Edge[];
  back: boolean;
}

interface Options {
  /** The phases that show only their heading. */
  folded?: string[];
  /** Reports whether an edge that a crowded picture leaves out is drawn. Without it, all are. */
  isWanted?: (edge: Edge) => boolean;
}

/** Lays out a graph within a width. */
export function layOut(graph: Graph, width: number, { folded = [], isWanted = () => true }: Options = {}): Layout {
  const placement = placePhases(graph, width, folded);
  const further = furtherEdges(graph, (edge) => measureEdge(edge, placement));
  const edges = graph.edges.filter((e) => !further.includes(e) || isWanted(e));
  const boxes = placement.phases.flatMap((p) => [
    p.head,
    ...p.blocks.map((block) => block.box),
    ...(p.optional ? [p.optional.box] : []),
  ]);
  const router = new Router(width, placement.height);
  for (const box of [...boxes, ...placement.phases.flatMap((p) => p.steps.map((s) => s.box))]) {
    router.cover(box);
  }
  const links = linksOf(edges, placement);
  const marks = new Marks(boxes, width);
  const routes = links.map((link) => {
    const bundle = 1 + links.findIndex((other) => other.to === link.to && other.back === link.back);
    if (link.within) {
      router.cover(link.within, -1);
    }
    const points = router.connect(link.from, link.to, bundle, link.back);
    if (link.within) {
      router.cover(link.within);
    }
    const taken = link.edges.some((e) => e.taken);
    const line: Line = { edges: link.edges, back: link.back, taken, corners: cornersOf(points) };
    // A level label gets its place at once, and the later lines go around it.
    marks.addLine(line, points);
    marks.addLabel(line, points, false);
    for (const box of [line.plus, line.label?.box].flatMap((mark) => mark ?? [])) {
      router.avoid(box);
    }
    return { line, points };
  });
  for (const { line, points } of routes) {
    marks.addLabel(line, points, true);
  }
  return { ...placement, further, lines: routes.map((route) => route.line) };
}

/** A picture is crowded if it has more edges than this beside those that it always keeps. */
const mostFurtherEdges = 8;

/**
 * Returns the edges that a crowded picture leaves out at first, or none if it is not crowded. The picture keeps the edges that were taken,
 * that carry a ＋ or that go on without a label, the usual ways on from a current step, and the shortest way into and out of each step.
 */
export function furtherEdges(graph: Graph, lengthOf: (edge: Edge) => number): Edge[] {
  const edges = graph.edges.filter((e) => e.from !== e.to);
  const isAside = (id: string) => graph.steps.some((s) => s.id === id && s.aside);
  const isCurrent = (id: string) => graph.steps.some((s) => s.id === id && s.state === "now");
  const next = edges.filter((e) => isCurrent(e.from) && !e.back && !isAside(e.to));
  const kept = edges.filter((e) => e.taken || e.insert || !(e.back || e.label) || next.includes(e));
  const sorted = [...edges].sort(
    (a, b) => Number(Boolean(a.back)) - Number(Boolean(b.back)) || lengthOf(a) - lengthOf(b),
  );
  // A step of the usual way needs a way in and out that is no detour.
  const serves = (e: Edge, end: "from" | "to") => isAside(e[end]) || !(isAside(e.from) || isAside(e.to));
  for (const end of ["from", "to"] as const) {
    for (const edge of [...sorted.filter((e) => serves(e, end)), ...sorted]) {
      const isAsGood = (e: Edge) => (end === "from" || !e.back || edge.back) && (serves(e, end) || !serves(edge, end));
      if (!kept.some((e) => e[end] === edge[end] && isAsGood(e))) {
        kept.push(edge);
      }
    }
  }
  const further = edges.filter((e) => !kept.includes(e));
  return further.length > mostFurtherEdges ? further : [];
}

const distanceOf = (a: Box, b: Box) => Math.abs(a.x - b.x) + Math.abs(a.y - b.y);

/** Returns the distance between the steps of an edge; 0 if one of them is not drawn. */
function measureEdge(edge: Edge, { phases }: Placement): number {
  const steps = phases.flatMap((p) => p.steps);
  const [from, to] = [edge.from, edge.to].map((id) => steps.find((s) => s.step.id === id)?.box);
  return from && to ? distanceOf(from, to) : 0;
}

/** Returns the lines to draw. The short ones forward come first, so that they get the straight ways. */
function linksOf(edges: Edge[], { phases }: Placement): Link[] {
  const blocks = phases.flatMap((p) => p.blocks);
  const frameOf = (id: string) => blocks.find((block) => block.steps.some((s) => s.id === id))?.box;
  const boxOf = (id: string) => phases.flatMap((p) => p.steps).find((s) => s.step.id === id)?.box;
  const links: Link[] = [];
  for (const edge of edges) {
    const within = frameOf(edge.from) === frameOf(edge.to) ? frameOf(edge.from) : undefined;
    const [from, to] = [edge.from, edge.to].map(within ? boxOf : frameOf);
    if (!from || !to || from === to) {
      continue;
    }
    const back = Boolean(edge.back);
    const same = links.find((l) => l.from === from && l.to === to && l.back === back);
    if (same && !(edge.insert && same.edges.some((e) => e.insert))) {
      same.edges.push(edge);
    } else {
      links.push({ from, to, within, back, edges: [edge] });
    }
  }
  const lengthOf = ({ from, to }: Link) => distanceOf(from, to);
  return links.sort((a, b) => Number(a.back) - Number(b.back) || lengthOf(a) - lengthOf(b));
}

function cornersOf(points: Point[]): Point[] {
  return points.filter((_, i) => {
    const [before, after] = [points[i - 1], points[i + 1]];
    return !before || !after || (before.x !== after.x && before.y !== after.y);
  });
}
