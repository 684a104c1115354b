import { expect, it } from "vitest";
import { pageMargins } from "./pageMargins";

it("keeps a title with quotes and line ends inside its string", () => {
  expect(pageMargins("审批表", '"甲"\\\n<乙')).toContain('content: "\\22 甲\\22 \\5c \\a \\3c 乙";');
});

it("shortens a title that does not fit", () => {
  expect(pageMargins("审批表", "长".repeat(80))).toContain(`"${"长".repeat(29)}…"`);
});
