import { expect, it } from "vitest";
import { phrasesFor } from "./actions";

it("offers the phrases of an admission in no other procedure", () => {
  expect(phrasesFor("refuse", "admission")).toContain("不属于区级事项，不予受理。");
  expect(phrasesFor("refuse", "recall")).toEqual([]);
  expect(phrasesFor("agree", "recall")).toContain("同意。");
});
