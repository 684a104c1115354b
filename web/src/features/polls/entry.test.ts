import { expect, it } from "vitest";
import { asideHint, entryPeriod, mayEnterSecond, whySealed } from "./entry";

it("offers a second entry only to those who may make it", () => {
  const people = ["a", "b", "c"].map((id) => ({ id, name: id.toUpperCase() }));
  const first = { by: "a", name: "A", at: "2026-05-20T02:00:00Z", choice: "yes" } as const;
  const offered = (witness?: string, witness_user?: string) =>
    people.filter((p) => mayEnterSecond({ first, witness, witness_user }, p)).map((p) => p.id);
  expect(offered()).toEqual(["b", "c"]);
  expect(offered("B", "b")).toEqual(["b"]);
  expect(offered("C")).toEqual(["c"]);
  expect(offered("A", "a")).toEqual(["b", "c"]);
});

it("names the entry period only while it runs", () => {
  const poll = { closes: "2026-05-28T16:00:00Z", entry_until: "2026-06-01T16:00:00Z" };
  expect(entryPeriod(poll, new Date("2026-06-01T15:59:00Z"))).toContain("录入期限为");
  expect(entryPeriod(poll, new Date(poll.entry_until))).toContain("已初录的，开票前仍可复录");
  expect(entryPeriod({ ...poll, entry_until: poll.closes }, new Date(poll.entry_until))).toBe("");
});

it("promises no new entry after the count", () => {
  expect(asideHint({ state: "closed", entering: true })).toContain("可在录入期限内重新录入");
  expect(asideHint({ state: "closed" })).toContain("无法重新录入");
});

it("does not speak of the close as coming once it has passed", () => {
  expect(whySealed({ state: "open" })).toContain("截止前不公开");
  expect(whySealed({ state: "closed" })).toContain("开票后公布");
});
