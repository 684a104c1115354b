import type { Deadline } from "../../api/types";

/** A stretch of the picture, in per cent of its width. */
export interface Stretch {
  left: string;
  width: string;
}

export interface Bar {
  of: Deadline;
  /** To its legal end; a clock that stands has none. */
  allowed?: Stretch;
  used: Stretch;
  over?: Stretch;
  pauses: Stretch[];
}

/** Lays the clocks of a case on one line of time. Those that run alike for many units are one bar, the longest. */
export function barsOf(deadlines: Deadline[], now: number) {
  const end = (d: Deadline) => (d.stopped ? Date.parse(d.stopped) : now);
  const begin = (d: Deadline) => Date.parse(d.deadline.anchor);
  const due = (d: Deadline) => (d.state !== "paused" && d.deadline.day ? Date.parse(d.deadline.due ?? "") : Number.NaN);
  const alike = new Map([...deadlines].sort((a, b) => end(a) - end(b)).map((d) => [`${d.title} ${d.deadline.day}`, d]));
  const clocks = [...alike.values()].sort((a, b) => begin(a) - begin(b));
  const first = Math.min(...clocks.map(begin));
  const last = Math.max(first + 1, ...clocks.flatMap((d) => [end(d), due(d) || 0]));
  const share = (ms: number) => `${Math.round((Math.max(ms, 0) / (last - first)) * 1000) / 10}%`;
  const stretch = (from: number, to: number): Stretch => ({ left: share(from - first), width: share(to - from) });
  const bars = clocks.map(
    (d): Bar => ({
      of: d,
      allowed: due(d) ? stretch(begin(d), due(d)) : undefined,
      used: stretch(begin(d), end(d)),
      // What ends by itself is stopped a moment after midnight.
      over: end(d) > due(d) + 60_000 ? stretch(Math.max(due(d), begin(d)), end(d)) : undefined,
      pauses: (d.deadline.pauses ?? []).map((p) => stretch(Date.parse(p.from), p.to ? Date.parse(p.to) : end(d))),
    }),
  );
  return { bars, first, last, today: now <= last ? share(now - first) : undefined };
}
