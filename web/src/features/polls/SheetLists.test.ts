import { expect, test } from "vitest";
import type { VoteSheet } from "../../api/types";
import { readings } from "./SheetLists";

test("entering a paper again is not said to follow the count", () => {
  const aside = { name: "示例-陶槐", at: "2026-10-12T02:00:00Z", reason: "录错了" };
  const text = readings({ former: [{ counted: true, aside }] } as unknown as VoteSheet);
  expect(text).toContain("对已计入的票发起重新录入（录错了）");
  expect(text).not.toContain("计票后");
});
