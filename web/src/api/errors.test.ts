import { expect, it } from "vitest";
import { errorOf } from "./errors";

it.each([
  ["「add[0].name」至多 30 个字。", "有一项填写得不对：至多 30 个字。"],
  ["「选举日」不能早于今天。", "「选举日」不能早于今天。"],
])("shows no key of the API in %s", async (detail, want) => {
  expect((await errorOf(Response.json({ detail }, { status: 422 }))).message).toBe(want);
});
