import { expect, it } from "vitest";
import { actorTitle } from "./names";
import { appointments } from "./posts";

it("shows the duties of a custom post as one appointment", () => {
  const row = { user: "lin", unit: "0101", from: "2026-09-01" };
  const rows = [
    { ...row, id: "added", role: "assistant", custom: "c", from: "2026-10-01" },
    { ...row, id: "first", role: "grid.worker", custom: "c" },
    { ...row, id: "ended", role: "grid.worker", custom: "c", to: "2026-09-02" },
    { ...row, id: "built-in", role: "grid.worker" },
  ];
  expect(appointments(rows).map((p) => p.id)).toEqual(["first", "ended", "built-in"]);
});

it("names the custom post and the assistant of an actor", () => {
  expect(actorTitle({ name: "郑八" })).toBe("郑八");
  expect(actorTitle({ name: "郑八", post: "副主任", preparer_name: "林杏" })).toBe("郑八（副主任，林杏 代拟）");
});
