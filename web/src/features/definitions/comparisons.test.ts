import { expect, it } from "vitest";
import { alternativesOf, anyOf, comparing, relationOf } from "./comparisons";
import { putChoice } from "./references";
import { sample } from "./sample";

it("keeps the figure when the relation changes, and the relation while the figure is empty", () => {
  const upTo = comparing({ of: "sum", at_least: 200_000 }, "stays");
  expect(upTo).toEqual({ of: "sum", more_than: 200_000, not: true });
  expect(comparing(upTo, "reaches")).toEqual({ of: "sum", at_least: 200_000, not: false });
  expect(relationOf(comparing({ of: "sum" }, "exceeds"))).toBe("exceeds");
});

it("keeps the other alternatives when the first is removed", () => {
  const [, ...rest] = alternativesOf({ of: "a", or: [{ of: "b" }, { of: "c" }] });
  expect(anyOf(rest)).toEqual({ of: "b", or: [{ of: "c" }] });
  expect(anyOf([])).toBeUndefined();
});

it("renames a choice within an alternative", () => {
  const title = sample.form.find((f) => f.name === "topic")?.choices?.[0]?.title ?? "";
  const d = { ...sample, order: [{ name: "x", when: [{ of: "a", or: [{ of: "topic", is: [title] }] }] }] };
  expect(putChoice(d, "topic", 0, { title: "新名" }).order[0]?.when?.[0]?.or?.[0]?.is).toEqual(["新名"]);
});
