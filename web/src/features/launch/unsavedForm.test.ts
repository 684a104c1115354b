import { afterAll, expect, it, vi } from "vitest";
import { baseOf, unsavedForm } from "./unsavedForm";

const stored = new Map<string, string>();
vi.stubGlobal("sessionStorage", {
  getItem: (key: string) => stored.get(key) ?? null,
  setItem: (key: string, value: string) => stored.set(key, value),
  removeItem: (key: string) => stored.delete(key),
});
afterAll(() => vi.unstubAllGlobals());

it("gives an unsaved form back to its author, for the version that he was changing", () => {
  const base = baseOf({ id: "d1", version: 2 });
  const memory = unsavedForm("sun", "admission");
  memory.keep({ base, form: { need: "网点分散" }, files: [] });
  expect(unsavedForm("qian", "admission").read(base)).toBeUndefined();
  expect(memory.read(baseOf({ id: "d1", version: 3 }))).toBeUndefined();
  memory.forget(baseOf());
  expect(memory.read(base)?.form).toEqual({ need: "网点分散" });
  memory.forget(base);
  expect(memory.read(base)).toBeUndefined();
});
