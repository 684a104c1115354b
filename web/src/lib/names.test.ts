import { expect, it } from "vitest";
import { actorTitle, holderTitle, withRemark } from "./names";

it("gives a name one pair of brackets", () => {
  expect(holderTitle({ user_name: "吴敏（社区主任）", unit_name: "新华社区" })).toBe("吴敏（社区主任，新华社区）");
  expect(actorTitle({ name: "吴敏（副主任）", post: "副主任", preparer_name: "赵某" })).toBe(
    "吴敏（副主任，赵某 代拟）",
  );
});

it("does not repeat a name as its own remark", () => {
  expect(actorTitle({ name: "居民", post: "居民" })).toBe("居民");
});

it("gives no brackets to an empty remark", () => {
  expect(withRemark("孔文斌", "")).toBe("孔文斌");
});
