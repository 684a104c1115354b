import { expect, it, vi } from "vitest";
import type { CaseDetail, Finding, Me, Procedure, Task } from "../../api/types";
import { awaitChild, findChildAnswer, planChildSignatures } from "./childTask";

const parentOf = (...numbers: string[]) =>
  ({ case: { number: "DT" }, family: { children: numbers.map((number) => ({ number })) } }) as CaseDetail;

const secretary = { unit: "0101", role: "party.secretary" };
const me = { posts: [secretary] } as Me;
const filing = { my: true, state: "open", holder: { unit: "0101", role: "community.director" } } as Task;
const agree = { answer: "agree", label: "同意提交表决", effect: "forward", consents: true };
const vote = {
  board: "polls",
  stages: [{ name: "advice", seat: secretary, options: [agree] }],
} as unknown as Procedure;
const warning = { level: "warn", message: "未填写费用。" } as Finding;
const offer = { ...agree, action: "answer", task: "B2.1", allowed: true, needs: {} };
const child = {
  filing: { form: {} },
  tasks: [{ ...filing, id: "B2.1", stage: "advice", holder: secretary, brief: { findings: [warning] } }],
  actions: [offer],
} as unknown as CaseDetail;

it("signs the review of a vote only if its filer has seen all warnings", () => {
  const answers = (shown: Finding[]) =>
    planChildSignatures(filing, vote, me).map((s) => findChildAnswer(s, child, shown));
  expect(answers([warning])).toEqual([offer]);
  expect(answers([])).toEqual([expect.stringContaining("新内容")]);
});

it("plans nothing for a deputy, another community's secretary or a case that is no vote", () => {
  expect(planChildSignatures({ ...filing, for: "主任" }, vote, me)).toEqual([]);
  expect(planChildSignatures(filing, vote, { posts: [{ ...secretary, unit: "0102" }] } as Me)).toEqual([]);
  expect(planChildSignatures(filing, { ...vote, board: undefined }, me)).toEqual([]);
});

it("waits for the first task of the new child", async () => {
  const read = vi
    .fn()
    .mockResolvedValueOnce(parentOf("B1"))
    .mockResolvedValueOnce(parentOf("B1", "B2"))
    .mockResolvedValueOnce({ tasks: [] })
    .mockResolvedValueOnce(child);
  expect(await awaitChild(parentOf("B1"), read, vi.fn())).toBe(child);
  expect(read).toHaveBeenLastCalledWith("B2");
});

it("gives up if no child begins", async () => {
  expect(await awaitChild(parentOf(), async () => parentOf(), vi.fn())).toBeUndefined();
});
