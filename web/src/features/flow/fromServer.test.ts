import { expect, it } from "vitest";
import { markDisputes, toPicture } from "./fromServer";

it("ticks neither a step nor a phase that is no longer needed", () => {
  const { phases, steps } = toPicture({
    phases: [{ name: "审批", state: "unneeded", from: "2026-09-14", to: "2026-09-14" }],
    steps: [{ id: "head", kind: "task", title: "审批", phase: "审批", mark: { state: "stopped", unneeded: true } }],
    edges: [],
  });
  expect(phases).toEqual([{ id: "审批", title: "审批", note: "无需办理" }]);
  expect(steps[0]).toMatchObject({ state: "stopped", note: "无需办理" });
});

it.each([
  { note: "未登记", stages: [{ name: "late_meeting" }], tasks: [{ stage: "late_meeting", answer: "abandon" }] },
  { note: "已补登", stages: [{ name: "late_meeting" }], tasks: [{ stage: "late_meeting", answer: "submit" }] },
  { note: "无需办理", stages: [{ name: "candidates_meeting" }], tasks: [] },
])("says $note of a missed candidates' meeting, by its late entry and whether the version has one", (example) => {
  const mark = { state: "stopped", unneeded: true } as const;
  const meeting = { id: "candidates_meeting", kind: "task", title: "候选人见面会", phase: "投票", mark } as const;
  const graph = { phases: [], steps: [meeting], edges: [] };

  const { steps } = toPicture(graph, undefined, example);
  expect(steps[0]?.note).toBe(example.note);
});

it("does not tick the step of a witness who disputes the count", () => {
  const picture = toPicture({
    phases: [{ name: "表决" }],
    steps: [{ id: "witness", kind: "task", title: "监票", phase: "表决", mark: { state: "done" } }],
    edges: [],
  });
  const stepAfter = (answer: string) => markDisputes(picture, [{ stage: "witness", answer }]).steps[0];
  expect(stepAfter("agree")).toMatchObject({ state: "done" });
  expect(stepAfter("dispute")).toMatchObject({ state: "stopped", note: "有异议" });
});
