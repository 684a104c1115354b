import { expect, it } from "vitest";
import { stopFor, stopsUntil } from "./fastForward";

it("stops every morning before a deadline, beginning with today's if it is still to come", () => {
  const deadline = "2026-10-02T00:00:00+08:00";
  const mornings = ["2026-09-30T09:05:00+08:00", "2026-10-01T09:05:00+08:00"];
  expect(stopsUntil("2026-09-30T00:00:00+08:00", deadline)).toEqual([...mornings, deadline]);
  expect(stopsUntil("2026-09-30T09:05:00+08:00", deadline)).toEqual([mornings[1], deadline]);
});

it("goes on to the morning after a deadline at midnight, and stops exactly on any other", () => {
  expect(stopFor("2026-10-02T00:00:00+08:00")).toBe("2026-10-02T09:05:00+08:00");
  expect(stopFor("2026-10-02T15:30:00+08:00")).toBe("2026-10-02T15:30:00+08:00");
});

it("stops once on the morning that is the target", () => {
  expect(stopsUntil("2026-09-30T15:00:00+08:00", "2026-10-01T09:05:00+08:00")).toEqual(["2026-10-01T09:05:00+08:00"]);
});
