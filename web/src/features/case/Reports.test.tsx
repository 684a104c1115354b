import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { CaseDetail } from "../../api/types";
import { latestReports, Reports } from "./Reports";
import { Answers } from "./Answers";

const task = (unit: string, round: number, opinion?: string) => ({
  id: `${unit}.${round}`,
  stage: "progress",
  title: "执行进展",
  round,
  subject: `第 ${round} 期`,
  state: opinion ? "done" : "closed",
  closed_at: "2026-11-20T10:00:00+08:00",
  options: [],
  holder: { unit, unit_name: unit },
  opinion,
});

it("shows each community's latest report although nobody has reported on the last period", () => {
  const tasks = [
    ...[task("a", 1, "十户"), task("b", 1, "五户"), task("c", 1)],
    ...[task("a", 2, "二十户"), task("b", 2), task("c", 2)],
    ...[task("a", 3), task("b", 3), task("c", 3)],
  ];
  const detail = { case: { kind: "admission" }, tasks } as unknown as CaseDetail;
  expect(latestReports(detail).map((t) => t.opinion)).toEqual(["二十户", "五户", undefined]);
  expect(renderToStaticMarkup(<Reports detail={detail} />)).toContain("报送 2 家，未报送 1 家");
  expect(renderToStaticMarkup(<Answers detail={detail} />)).toBe("");
});
