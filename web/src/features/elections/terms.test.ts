import { describe, expect, it } from "vitest";
import { renewalLink } from "./renewal";
import { sourceOf } from "./terms";

const term = { community: "0201", name: "潮声社区", street: "望潮街道" };

describe("the end of a term", () => {
  it("opens the renewal with its communities", () => {
    expect(renewalLink(["0201", "0202"])).toBe("/launch/election-programme?community=0201&community=0202");
  });
  it("says where its day comes from", () => {
    expect(sourceOf(term, 5)).toBe("尚未填写");
    expect(sourceOf({ ...term, elected: "2021-11-22" }, 5)).toMatch(/^2021年.*选举，任期 5 年$/);
    expect(sourceOf({ ...term, elected: "2021-11-22", entered_by: "示例-韦" }, 5)).toBe("示例-韦填写");
  });
});
