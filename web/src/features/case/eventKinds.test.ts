import { expect, it } from "vitest";
import type { EventView } from "../../api/types";
import { groups } from "./eventKinds";

it("shows the opening of a task among the main lines if its holder is recused", () => {
  const isMain = (data: object) => groups.main.has({ type: "task.opened", actor: {}, data } as EventView);
  expect([isMain({ task: "1" }), isMain({ task: "1", recused: { why: "是本件的申请人" } })]).toEqual([false, true]);
});
