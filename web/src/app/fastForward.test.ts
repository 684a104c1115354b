import { expect, it } from "vitest";
import { stopsUntil } from "./fastForward";

it("stops every morning before a deadline, beginning with today's if it is still to come", () => {
  const deadline = "2026-10-02T00:00:00+08:00";
  const mornings = ["2026-09-30T09:05:00+08:00", "2026-10-01T09:05:00+08:00"];
  expect(stopsUntil("2026-09-30T00:00:00+08:00", deadline)).toEqual([...mornings, deadline]);
  expect(stopsUntil("2026-09-30T09:05:00+08:00", deadline)).toEqual([mornings[1], deadline]);
});

it("stops once on the morning that is the target", () => {
  expect(stopsUntil("2026-09-30T15:00:00+08:00", "2026-10-01T09:05:00+08:00")).toEqual(["2026-10-01T09:05:00+08:00"]);
});
