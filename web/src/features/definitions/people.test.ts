import { describe, expect, it } from "vitest";
import { standIn } from "./people";
import type { Definition, Post } from "./types";

const posts: Post[] = [
  { role: "street.head", name: "街道负责人", level: "street" },
  { role: "community.director", name: "社区主任", level: "community" },
];
const filedBy = (...starts: string[]) => ({ starts, order: [] }) as unknown as Definition;

describe("standIn", () => {
  it("names who acts where the filer has no leader", () => {
    expect(standIn(filedBy("staff.street"), { at: "initiator", leader: "office" }, posts)).toMatch(
      /分管领导.*单位负责人/,
    );
  });

  it("says where a head's own request goes, if he may file one", () => {
    const head = { at: "streets", role: "street.head" };
    expect(standIn(filedBy("staff.street"), head, posts)).toContain("申请交上一级");
    const order = [{ name: "first", ask: { who: { at: "initiator", leader: "office" } } }];
    expect(standIn({ ...filedBy("staff.street"), order } as Definition, head, posts)).toContain("本单位的书记");
    expect(standIn(filedBy("community.director"), head, posts)).toBe("");
    expect(standIn(filedBy("community.director"), { at: "initiator", role: "community.director" }, posts)).toBe("");
  });
});
