// Conditions as the editor shows them, and as the format stores them.
import type { Test } from "./types";

/** A test and those that may hold instead, as one list. */
export function alternativesOf({ or = [], ...first }: Test): Test[] {
  return [first, ...or.flatMap(alternativesOf)];
}

/** The test that holds if one of a list does. */
export function anyOf([first, ...or]: Test[]): Test | undefined {
  return first && or.length > 0 ? { ...first, or } : first;
}

export type Relation = "reaches" | "misses" | "exceeds" | "stays";

export function relationOf(t: Test): Relation {
  if (t.share ? t.share.strict : "more_than" in t) {
    return t.not ? "stays" : "exceeds";
  }
  return t.not ? "misses" : "reaches";
}

/** A test with the same figure or share, compared in another way. */
export function comparing(t: Test, how: Relation): Test {
  const strict = how === "exceeds" || how === "stays";
  const plain = { of: t.of, not: how === "misses" || how === "stays" };
  if (t.share) {
    return { ...plain, share: { ...t.share, strict } };
  }
  const figure = t.more_than ?? t.at_least;
  return strict ? { ...plain, more_than: figure } : { ...plain, at_least: figure };
}
