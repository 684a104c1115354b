// Places the ＋ buttons and the labels of lines.
import { type Box, overlaps, type Point, segmentsOf, textWidth } from "./geometry";
import type { Line } from "./layout";

const longestLabel = 10;

/** Remembers what stands in the picture, and gives each mark the first free place along its line. */
export class Marks {
  private readonly boxes: Box[];
  private readonly segments: Box[] = [];
  /** The labels that are written, each with the step to which it leads. Lines to one step share a label that they have in common. */
  private readonly written = new Set<string>();
  private readonly width: number;

  constructor(boxes: Box[], width: number) {
    this.boxes = [...boxes];
    this.width = width;
  }

  /** Notes where a line runs, and places its ＋ if it has one. */
  addLine(line: Line, points: Point[]) {
    if (line.edges.some((e) => e.insert)) {
      const places = points.slice(2).map(({ x, y }) => ({ x: x - 12, y: y - 12, width: 24, height: 24 }));
      const offSteps = places.filter((place) => this.isFree(place, []));
      line.plus = offSteps.find((place) => this.isFree(place, this.segments)) ?? offSteps[0] ?? places[0];
      this.boxes.push(...(line.plus ? [line.plus] : []));
    }
    this.segments.push(...segmentsOf(line.corners));
  }

  /** Gives a line its label if there is room. An upright one reads from top to bottom, and fits into the gap between two columns. */
  addLabel(line: Line, points: Point[], upright: boolean) {
    const text = labelOf(line);
    const key = `${line.edges[0]?.to} ${text}`;
    if (!text || this.written.has(key)) {
      return;
    }
    const box = placesBeside(points, Math.ceil(textWidth(text, 12)), upright).find((place) =>
      this.isFree(place, this.segments),
    );
    if (box) {
      line.label = { text, box, upright };
      this.boxes.push(box);
      this.written.add(key);
    }
  }

  private isFree(box: Box, segments: Box[]): boolean {
    const covers = (other: Box) => overlaps(box, other);
    return box.x >= 0 && box.x + box.width <= this.width && !this.boxes.some(covers) && !segments.some(covers);
  }
}

function labelOf({ edges }: Line): string {
  const labels = new Set(edges.map((e) => e.label ?? ""));
  // One edge without a label is the usual way, which needs none.
  const text = labels.has("") ? "" : [...labels].join("、");
  return text.length > longestLabel ? `${text.slice(0, longestLabel - 1)}…` : text;
}

/** Returns the places beside a line for a text of the given length, from the line's start to its end. */
function placesBeside(points: Point[], length: number, upright: boolean): Box[] {
  return points.slice(1, -1).flatMap(({ x, y }, i) => {
    const before = points[i] ?? { x, y };
    if (before.y === y) {
      const left = before.x < x ? x : x - length;
      return upright ? [] : [y - 17, y + 2].map((top) => ({ x: left, y: top, width: length, height: 15 }));
    }
    const top = before.y < y ? y : y - length;
    return upright
      ? [x + 2, x - 15].map((left) => ({ x: left, y: top, width: 13, height: length }))
      : [x + 6, x - 6 - length].map((left) => ({ x: left, y: y - 6, width: length, height: 15 }));
  });
}
