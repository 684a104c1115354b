import { describe, expect, it } from "vitest";
import type { Lane, TaskQueue } from "../../api/types";
import { formatRate, programsOf } from "./health";

const lane = (kind: Lane["kind"], more: Partial<Lane> = {}): Lane => ({
  kind,
  title: kind,
  state: "taken",
  workers: [{ process: "7", host: "h", asked: 2 }],
  asked: 2,
  backlog: 0,
  oldest: 0,
  added: 0,
  taken: 0,
  ...more,
});
const queue = (title: string, more: Partial<TaskQueue> = {}): TaskQueue => ({
  name: title,
  title,
  stops: "办件停在原处",
  lanes: [lane("workflow"), lane("activity")],
  ...more,
});

describe("programsOf", () => {
  it("puts together what one process takes", () => {
    const of = (process: string, asked: number, build?: string) => ({ process, host: "web-1", asked, build });
    expect(
      programsOf([
        queue("办件", {
          lanes: [lane("workflow", { workers: [of("7", 40, "abc")] }), lane("activity", { workers: [of("7", 3)] })],
        }),
        queue("例行", { lanes: [lane("workflow", { workers: [of("7", 9), of("8", 1)] })] }),
      ]).map((p) => [p.name, p.queues.join(), p.asked, p.build]),
    ).toEqual([
      ["web-1 · 进程 7", "办件,例行", 3, "abc"],
      ["web-1 · 进程 8", "例行", 1, undefined],
    ]);
  });
  it("does not show how a program names itself otherwise", () => {
    const lanes = [lane("workflow", { workers: [{ process: "", host: "", asked: 1 }] })];
    expect(programsOf([queue("办件", { lanes })])[0]?.name).toBe("未识别的服务进程");
  });
});

describe("rateWords", () => {
  it.each([
    [0, "0"],
    [0.004, "<0.01"],
    [0.333, "0.33"],
    [9.999, "10.00"],
    [41.7, "42"],
  ])("%d a second is %s", (n, words) => {
    expect(formatRate(n)).toBe(words);
  });
});
