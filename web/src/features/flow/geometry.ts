/** The distance between the points on which boxes stand and lines run, in pixels. */
export const cell = 8;

export interface Point {
  x: number;
  y: number;
}

export interface Box extends Point {
  width: number;
  height: number;
}

export const roundUp = (n: number, unit = cell) => Math.ceil(n / unit) * unit;

export const roundDown = (n: number, unit = cell) => Math.floor(n / unit) * unit;

/** Estimates the width of a text: a Chinese character is as wide as the font size, and any other is narrower. */
export function textWidth(text: string, fontSize: number): number {
  const widthOf = (char: string) => (char === " " ? 0.3 : char.charCodeAt(0) < 256 ? 0.6 : 1);
  return [...text].reduce((sum, char) => sum + widthOf(char) * fontSize, 0);
}

/** Reports whether two boxes share more than a border. A box may have no width or no height. */
export function overlaps(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** Returns the straight parts of a right-angled line, each as a box without width or without height. */
export function segmentsOf(points: Point[]): Box[] {
  return points.slice(1).map((to, i) => {
    const from = points[i] ?? to;
    return {
      x: Math.min(from.x, to.x),
      y: Math.min(from.y, to.y),
      width: Math.abs(from.x - to.x),
      height: Math.abs(from.y - to.y),
    };
  });
}
