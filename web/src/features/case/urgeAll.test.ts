import { expect, it } from "vitest";
import type { CaseDetail } from "../../api/types";
import { urgeAll } from "./urgeAll";

it("sends one reminder per stage, and goes on after a refusal", async () => {
  const load = async (number: string) =>
    ({
      tasks: ["a", "b"].map((id) => ({ id, stage: "ask", state: "open" })),
      actions: ["a", "b"].map((task) => ({ action: "urge", task, allowed: number !== "vacant", why_not: "岗位空缺" })),
    }) as CaseDetail;
  const sent: string[] = [];
  const result = await urgeAll(["vacant", "broken", "fine"], load, async (number) => {
    if (number === "broken") {
      throw new Error("no answer");
    }
    sent.push(number);
  });
  expect(sent).toEqual(["fine"]);
  expect(result).toEqual({ done: 1, refusals: ["岗位空缺", expect.any(String)] });
});
