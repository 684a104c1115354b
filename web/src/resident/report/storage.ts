// A phone may forbid storage, or have no room left: the page then works as long as it stays open.

import { base } from "../../lib/base";

type Store = "localStorage" | "sessionStorage";

export function read<T>(name: string, store: Store = "localStorage"): T | undefined {
  try {
    return JSON.parse(window[store].getItem(`gongzhi${base}.report.${name}`) || "null") ?? undefined;
  } catch {
    return undefined;
  }
}

/** Keeps a value, or removes it when there is none. The old one goes first, so that it is never taken for one that found no room. */
export function write(name: string, value: unknown, store: Store = "localStorage"): void {
  try {
    window[store].removeItem(`gongzhi${base}.report.${name}`);
    if (value !== undefined) {
      window[store].setItem(`gongzhi${base}.report.${name}`, JSON.stringify(value));
    }
  } catch {
    // Whoever must know reads it back.
  }
}
