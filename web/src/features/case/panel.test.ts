import { expect, it } from "vitest";
import type { CaseDetail, Family } from "../../api/types";
import { standingsOf } from "./family";
import { listFilersChanges, panelOf } from "./panel";

const task = (id: string, more = {}) => ({
  id,
  stage: "hearing",
  title: "社区意见",
  state: "open",
  my: false,
  ...more,
});
const reassign = (id: string) => ({ action: "transfer", task: id, allowed: true, danger: false });
const panel = (tasks: object[], actions: object[]) => panelOf({ tasks, actions } as unknown as CaseDetail);

it("makes one entry of a stage with 130 tasks", () => {
  const ids = Array.from({ length: 130 }, (_, i) => `t${i}`);
  const tasks = ids.map((id, i) => task(id, { my: i === 0 }));
  const p = panel([...tasks, task("s", { stage: "street" })], [...ids, "s"].map(reassign));
  expect(p.mine.map((g) => g.task)).toEqual(["t0"]);
  expect(p.few.map((g) => g.task)).toEqual(["s"]);
  expect(p.stages.map((s) => [s.title, s.groups.length])).toEqual([["社区意见", 129]]);
});

it("leaves out what the user can never do, and puts the red button last", () => {
  const { whole } = panel(
    [],
    [
      { action: "withdraw", allowed: true, danger: true },
      { action: "pause", irrelevant: true, danger: false },
      { action: "urge", allowed: true, danger: false },
      { action: "copy", allowed: true, danger: false },
    ],
  );
  expect(whole?.others.map((o) => o.action)).toEqual(["copy", "withdraw"]);
});

it("counts child cases by procedure and segment", () => {
  const cases = [
    { kind_name: "党组织换届", segment: "选举", closed_at: "2026-09-01", state_name: "已办结" },
    { kind_name: "党组织换届", segment: "筹备", card: "red" },
    { kind_name: "党组织换届", segment: "筹备" },
    { kind_name: "居委会换届", segment: "" },
  ] as Family["children"];
  const counted = standingsOf(cases).map((k) => [
    k.kind,
    k.total,
    k.standings.map((s) => [s.place, s.cases.length, s.late]),
  ]);
  expect(counted).toEqual([
    [
      "党组织换届",
      3,
      [
        ["筹备", 2, 1],
        ["已办结", 1, 0],
      ],
    ],
    ["居委会换届", 1, [["尚未开始", 1, 0]]],
  ]);
});

it("gives a button only to the filer's own change, while he can make it", () => {
  const list = (where: string, allowed: boolean) =>
    listFilersChanges({
      tasks: [],
      actions: [{ action: "amend", stage: "early", allowed }],
      procedure: { stages: [{ name: "early", seat: { where } }] },
    } as never);
  expect(list("case.filer", true)).toHaveLength(1);
  expect(list("case.filer", false)).toEqual([]);
  expect(list("streets", true)).toEqual([]);
});
