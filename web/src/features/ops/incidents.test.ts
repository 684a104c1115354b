import { describe, expect, it } from "vitest";
import { formatDuration, formatState } from "./incidents";

describe("stateWords", () => {
  it("names who has it, and how it ended", () => {
    expect(formatState({ state: "open" })).toBe("待处置");
    expect(formatState({ state: "assigned", assignee_name: "示例-白运" })).toBe("跟进人：示例-白运");
    expect(formatState({ state: "resolved", how: "原因已消除" })).toBe("已解决：原因已消除");
  });
});

describe("spanWords", () => {
  it.each([
    [-5, "0 秒"],
    [59.9, "59 秒"],
    [60, "1 分钟"],
    [3599, "59 分钟"],
    [3600, "1 小时"],
    [172_799, "47 小时"],
    [172_800, "2 天"],
  ])("%d seconds are %s", (seconds, words) => {
    expect(formatDuration(seconds)).toBe(words);
  });
});
