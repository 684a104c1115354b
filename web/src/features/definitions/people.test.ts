import { describe, expect, it } from "vitest";
import { standIn } from "./people";
import type { Definition, Post } from "./types";

const posts: Post[] = [
  { role: "street.head", name: "街道负责人", level: "street" },
  { role: "community.director", name: "社区主任", level: "community" },
];
const filedBy = (...starts: string[]) => ({ starts }) as Definition;

describe("standIn", () => {
  it("names who acts where the filer has no leader", () => {
    expect(standIn(filedBy("staff.street"), { at: "initiator", leader: "office" }, posts)).toMatch(
      /分管领导.*单位负责人/,
    );
  });

  it("names the secretary only where a head may file his own request", () => {
    const head = { at: "streets", role: "street.head" };
    expect(standIn(filedBy("staff.street"), head, posts)).toContain("书记");
    expect(standIn(filedBy("community.director"), head, posts)).toBe("");
    expect(standIn(filedBy("community.director"), { at: "initiator", role: "community.director" }, posts)).toBe("");
  });
});
