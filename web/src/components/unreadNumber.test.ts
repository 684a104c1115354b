import { expect, it, vi } from "vitest";
import purchase from "../../../internal/purchases/purchase/form.json";
import type { FieldSchema } from "../lib/form";
import { decimalProps } from "./unreadNumber";

function isRefused(text: string, schema: FieldSchema): boolean {
  const onChange = vi.fn();
  decimalProps({ onChange }, schema).onBlur({ target: { value: text } });
  return onChange.mock.calls.length > 0;
}

const { advance_rate, bond_rate, deduction, consortium_deduction, bidders } = purchase.properties;
const { share } = bidders.items.properties.members.items.properties;

it.each([advance_rate, bond_rate, deduction, consortium_deduction, share])(
  "takes a percent sign in $title",
  (field) => {
    expect(isRefused("30%", field)).toBe(false);
    expect(isRefused("３０ ％", field)).toBe(false);
  },
);

it("takes no percent sign in a field with another unit or none", () => {
  expect(isRefused("30%", { unit: "天" })).toBe(true);
  expect(isRefused("30%", {})).toBe(true);
});
