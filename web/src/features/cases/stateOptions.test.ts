import { expect, it } from "vitest";
import { stateOptions } from "./stateOptions";

const procedures: Parameters<typeof stateOptions>[0] = [
  { kind: "consent", ends: { revoked: "表决无效" } },
  { kind: "admission", ends: { revoked: "撤销准入", cancelled: "准入后撤销" } },
];

it.each([
  ["consent", "revoked", "表决无效"],
  ["consent", "cancelled", "批准后撤销"],
  [undefined, "revoked", "表决无效、撤销准入"],
  [undefined, "cancelled", "批准后撤销、准入后撤销"],
])("names an end of %s, %s, as its cases do", (kind, state, label) => {
  expect(stateOptions(procedures, kind)).toContainEqual({ value: state, label });
});
