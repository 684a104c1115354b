import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { refusalNotes } from "./refusalNotes";

const note = { voter: "0016", outcome: "录入失败", why: "已在网上表决" };

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal("sessionStorage", {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => items.set(key, text),
  });
});
afterEach(() => vi.unstubAllGlobals());

it("keeps the number and the cause for one user and vote, and not the choice", () => {
  const refusal = { ...note, paper: { choice: "yes" } };
  refusalNotes("li", "XW-1", "paper").keep(refusal);

  expect(refusalNotes("li", "XW-1", "paper").read()).toEqual([note]);
  expect(refusalNotes("wang", "XW-1", "paper").read()).toEqual([]);
  expect(refusalNotes("li", "XW-2", "paper").read()).toEqual([]);
});

it("forgets the refusal of one voter", () => {
  const notes = refusalNotes("li", "XW-1", "paper");
  notes.keep(note);
  notes.keep({ ...note, voter: "0017" });
  notes.forget("0017");

  expect(notes.read()).toEqual([note]);
});
