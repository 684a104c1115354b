import { expect, it } from "vitest";
import { actorTitle, clockState, holderTitle } from "./names";

it("gives a name one pair of brackets", () => {
  expect(holderTitle({ user_name: "吴敏（社区主任）", unit_name: "新华社区" })).toBe("吴敏（社区主任，新华社区）");
  expect(actorTitle({ name: "吴敏（副主任）", post: "副主任", preparer_name: "赵某" })).toBe(
    "吴敏（副主任，赵某 代拟）",
  );
});

it("says whether a count ended in time", () => {
  const deadline = { due: "2026-12-31T00:00:00+08:00" };
  expect(clockState({ state: "stopped", stopped: "2026-12-30T15:59:59Z", deadline })).toBe("按期结束");
  expect(clockState({ state: "stopped", stopped: "2026-12-30T16:00:00Z", deadline })).toBe("到期后结束");
  expect(clockState({ state: "stopped", stopped: "2026-12-30T16:00:00Z", deadline: {} })).toBe("已结束");
});

it("does not repeat a name as its own remark", () => {
  expect(actorTitle({ name: "居民", post: "居民" })).toBe("居民");
});

it("a display and a dropped task are neither in time nor late", () => {
  const d = { clock: "k", title: "公示", state: "stopped", deadline: { due: "2026-12-30T16:00:00Z" } };
  const early = { ...d, stopped: "2026-12-29T16:00:00Z" };
  const display = { waits: [{ for: "公示届满" }], tasks: [] };
  const tasks = (clock: string) => ({ waits: [], tasks: [{ clock, why_closed: "办件已结束：撤销" }] });
  expect(clockState({ ...d, stopped: d.deadline.due }, display)).toBe("已届满");
  expect(clockState(early, display)).toBe("中途停止");
  expect(clockState(early, tasks("k"))).toBe("中途停止");
  expect(clockState(early, tasks("other"))).toBe("按期结束");
});
