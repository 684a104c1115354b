import { describe, expect, it } from "vitest";
import type { Task } from "../api/types";
import { answersByStage, divideAnswers, isOvertaken, markLabel, notableAnswers, tally } from "./answers";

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

  it("does not call a unit silent that could not answer, or did not have to", () => {
    expect(tally([task(1, "a", { state: "closed", unmanned: true })])).toEqual([["vacant", 1]]);
    expect(markLabel("silent", [task(1, "a", { state: "closed", drop_cause: "unneeded" })])).toBe("无需答复");
  });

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

  it("hears no objection in an amendment that was given up", () => {
    const options = [{ answer: "abandon", effect: "stop" }] as Task["options"];
    const givenUp = task(1, "a", { stage: "amend", answer: "abandon", closed_at: "2027-05-02T01:00:00Z", options });
    const review = task(2, "b", { state: "open", options });
    expect(divideAnswers([givenUp, review], review).objections).toEqual([]);
  });

  it.each([
    ["object", 1],
    ["revoke", 0],
    ["abandon", 0],
  ])("shows settled answers to a holder who can %s: %i", (answer, shown) => {
    const closed_at = "2027-05-02T01:00:00Z";
    const own = task(4, "c", { stage: "own", state: "open", options: [{ answer, effect: "stop" }] as Task["options"] });
    const { counted, objections, earlier } = divideAnswers(
      [
        task(1, "a", { sign: "collect", answer: "agree", closed_at }),
        task(2, "b", { sign: "collect", answer: "object", closed_at }),
        task(3, "c", { stage: "decision", answer: "publish", closed_at }),
        own,
      ],
      own,
    );
    expect([counted.length, objections.length, earlier.length]).toEqual([shown, shown, 1 - shown]);
  });

  it("puts an objection first, and leaves a bare consent to its dot", () => {
    expect(notableAnswers(heard).map((t) => t.opinion)).toEqual(["人手不够", "可以"]);
  });

  it("leaves out a step that was done without an opinion", () => {
    expect(notableAnswers(answersByStage([task(1, "a", { answer: "publish" })]))).toEqual([]);
  });

  it("knows that a later decision has overtaken the answers, and that more opinions have not", () => {
    const votes = { stage: "hear", title: "", tasks: [task(1, "a", { sign: "all" })] };
    expect(isOvertaken(votes, [task(2, "b", { stage: "decide" })])).toBe(true);
    expect(isOvertaken(votes, [task(2, "b", { stage: "review", sign: "all" })])).toBe(false);
  });
});
