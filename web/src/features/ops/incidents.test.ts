import { describe, expect, it } from "vitest";
import { byKind, formatDuration, formatState } from "./incidents";

describe("byKind", () => {
  it("keeps the order of the list and joins a kind that goes on on the next page", () => {
    const row = (id: string, kind: "code" | "overdue") => ({
      id,
      kind,
      kind_title: kind === "code" ? "程序出错" : "超期未办",
    });
    const groups = byKind([row("1", "code"), row("2", "overdue"), row("3", "overdue")]);
    expect(groups.map((g) => [g.title, g.rows.map((r) => r.id)])).toEqual([
      ["程序出错", ["1"]],
      ["超期未办", ["2", "3"]],
    ]);
  });
});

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
