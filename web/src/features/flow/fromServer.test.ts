import { expect, it } from "vitest";
import { toPicture } from "./fromServer";

it("ticks neither a step nor a phase that is no longer needed", () => {
  const { phases, steps } = toPicture({
    phases: [{ name: "审批", state: "unneeded", from: "2026-09-14", to: "2026-09-14" }],
    steps: [{ id: "head", kind: "task", title: "审批", phase: "审批", mark: { state: "stopped", unneeded: true } }],
    edges: [],
  });
  expect(phases).toEqual([{ id: "审批", title: "审批", note: "无需办理" }]);
  expect(steps[0]).toMatchObject({ state: "stopped", note: "无需办理" });
});
