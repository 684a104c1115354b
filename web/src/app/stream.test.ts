import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { keepOpen, reloadPace, whileVisible } from "./stream";

/** A stream as far as keepOpen looks at it. */
class Source {
  readyState = 0;
  onopen = () => {};
  onerror = () => {};
  close() {
    this.readyState = 2;
  }
  /** The server answers. */
  answer(status: number) {
    this.readyState = status === 200 ? 1 : 2;
    status === 200 ? this.onopen() : this.onerror();
  }
  /** The line breaks: the browser tries again by itself. */
  breaks() {
    this.readyState = 0;
    this.onerror();
  }
}

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

function keep() {
  const sources: Source[] = [];
  const heard: string[] = [];
  const open = () => {
    const s = new Source();
    sources.push(s);
    return s as unknown as EventSource;
  };
  const ears = { up: (again: boolean) => heard.push(again ? "again" : "up"), down: () => heard.push("down") };
  const end = keepOpen(open, ears, () => 1);
  return { sources, heard, end, last: () => sources[sources.length - 1] as Source };
}

test("a stream that was refused is opened again, each time after a longer pause", () => {
  const k = keep();
  k.last().answer(200);
  for (const [status, pause] of [
    [502, 1_000],
    [503, 2_000],
    [429, 4_000],
  ] as const) {
    const before = k.sources.length;
    k.last().answer(status);
    vi.advanceTimersByTime(pause - 1);
    expect(k.sources.length).toBe(before);
    vi.advanceTimersByTime(1);
    expect(k.sources.length).toBe(before + 1);
  }
  k.last().answer(200);
  expect(k.heard).toEqual(["up", "down", "down", "down", "again"]);
  k.last().answer(502);
  vi.advanceTimersByTime(1_000);
  expect(k.sources.length).toBe(5);
});

test("the pause stays below a minute", () => {
  const k = keep();
  for (let i = 0; i < 20; i++) {
    k.last().answer(502);
    vi.advanceTimersByTime(60_000);
    expect(k.sources.length).toBe(i + 2);
  }
});

test("a broken line is left to the browser", () => {
  const k = keep();
  k.last().answer(200);
  k.last().breaks();
  vi.advanceTimersByTime(600_000);
  expect(k.sources.length).toBe(1);
  k.last().answer(200);
  expect(k.heard).toEqual(["up", "down", "again"]);
});

test("nothing is opened after the end", () => {
  const k = keep();
  k.last().answer(503);
  k.end();
  vi.advanceTimersByTime(600_000);
  expect(k.sources.length).toBe(1);
});

test("a hidden tab holds no connection, and catches up when it is seen again", () => {
  const page = Object.assign(new EventTarget(), { hidden: false });
  const show = (seen: boolean) => {
    page.hidden = !seen;
    page.dispatchEvent(new Event("visibilitychange"));
  };
  const did: string[] = [];
  const end = whileVisible(page as unknown as Document, (again) => {
    did.push(again ? "again" : "open");
    return () => did.push("close");
  });
  show(false);
  expect(did).toEqual(["open", "close"]);
  show(true);
  end();
  show(true);
  expect(did).toEqual(["open", "close", "again", "close"]);
});

test("a page reloads at once after occasional news, and every two seconds while news keeps coming", () => {
  const delay = reloadPace(() => 0.5);
  const reloads = (n: number) =>
    Array.from({ length: n }, () => {
      const wait = delay();
      vi.advanceTimersByTime(wait);
      return wait;
    });
  expect(reloads(10)).toEqual(Array(10).fill(400));
  expect(reloads(20).slice(-10)).toEqual(Array(10).fill(2_000));
  vi.advanceTimersByTime(20_000);
  expect(reloads(10)).toEqual(Array(10).fill(400));
});
