import { expect, it } from "vitest";
import { listConditions, readFilter } from "./filter";

it("passes on every parameter of a link, and shows each", () => {
  const link = new URLSearchParams(
    "focus=late&held_by=itself&area=XW-01&late_on=2020-08-17&on_time=false&open=true&due_to=2020-09-01&closed_from=2020-08-01",
  );
  const filter = readFilter(link);
  expect(filter).toEqual(Object.fromEntries(link));

  const conditions = listConditions(filter, { unit: () => "东湖街道" });
  expect(conditions.flatMap((c) => c.names)).toEqual(expect.arrayContaining([...link.keys()]));
  expect(conditions.map((c) => c.label)).toContain("承办：东湖街道");
  expect(conditions.map((c) => c.label)).toContain("到期时间：截至2020年9月1日");
});

it("tells one procedure from several", () => {
  expect(readFilter(new URLSearchParams("kind=a"))).toEqual({ kind: "a" });
  expect(readFilter(new URLSearchParams("kind=a,b"))).toEqual({ kinds: ["a", "b"] });
});
