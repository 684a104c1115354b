import { describe, expect, it } from "vitest";
import type { Deadline, Task } from "../../api/types";
import { answersByStage, notableAnswers, tally } from "../../lib/answers";
import { barsOf } from "./bars";

describe("who has answered", () => {
  const task = (seq: number, unit: string, more: Partial<Task>) =>
    ({ id: `t${seq}`, seq, stage: "hear", round: 1, state: "done", options: [], holder: { unit }, ...more }) as Task;
  const heard = answersByStage([
    task(1, "a", { answer: "object" }),
    task(2, "b", { answer: "object", opinion: "人手不够" }),
    task(3, "c", { answer: "agree", opinion: "可以" }),
    task(4, "d", { state: "open", unmanned: true }),
    task(5, "a", { answer: "agree", round: 2 }),
  ]);

  it("counts the last word of each unit", () => {
    expect(tally(heard[0]?.tasks ?? []).join(" ")).toBe("against,1 agreed,2 vacant,1");
  });

  it("does not count a task that was closed and opened again as a silent unit", () => {
    const again = answersByStage([
      task(1, "a", { state: "closed", opened_at: "2027-05-01T01:00:00Z", closed_at: "2027-05-02T01:00:00Z" }),
      task(2, "a", { state: "open", opened_at: "2027-05-02T01:00:00Z" }),
    ]);
    expect(tally(again[0]?.tasks ?? [])).toEqual([["open", 1]]);
  });

  it("puts an objection first, and leaves a bare consent to its dot", () => {
    expect(notableAnswers(heard).map((t) => t.opinion)).toEqual(["人手不够", "可以"]);
  });
});

describe("the time of a case", () => {
  const at = (day: number) => new Date(Date.UTC(2026, 8, 1 + day)).toISOString();

  it("shows pauses, and what is over the legal end", () => {
    const deadline = { anchor: at(0), due: at(8), day: "2026-09-08", pauses: [{ from: at(2), to: at(3) }] };
    const clocks = [
      { title: "审查", state: "running", deadline },
      { title: "审查", state: "stopped", stopped: at(1), deadline },
    ] as Deadline[];
    expect(barsOf(clocks, Date.parse(at(10)))).toMatchObject({
      today: "100%",
      bars: [
        { allowed: { width: "80%" }, over: { left: "80%", width: "20%" }, pauses: [{ left: "20%", width: "10%" }] },
      ],
    });
  });
});
