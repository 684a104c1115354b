import { expect, it, vi } from "vitest";
import type { CaseDetail } from "../../api/types";
import { findChildTask } from "./childTask";

const parentOf = (...numbers: string[]) =>
  ({ case: { number: "DT" }, family: { children: numbers.map((number) => ({ number })) } }) as CaseDetail;

it.each([
  [true, "/cases/B2?act=B2.1"],
  [false, undefined],
])("waits for the first task of the new child (own: %s)", async (my, link) => {
  const read = vi
    .fn()
    .mockResolvedValueOnce(parentOf("B1"))
    .mockResolvedValueOnce(parentOf("B1", "B2"))
    .mockResolvedValueOnce({ tasks: [] })
    .mockResolvedValueOnce({ tasks: [{ id: "B2.1", state: "open", my }] });
  expect(await findChildTask(parentOf("B1"), read, vi.fn())).toBe(link);
});

it("gives up if no child begins", async () => {
  expect(await findChildTask(parentOf(), async () => parentOf(), vi.fn())).toBeUndefined();
});
