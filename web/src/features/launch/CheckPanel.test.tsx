import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Finding } from "../../api/types";
import { FindingList } from "./CheckPanel";

const warning: Finding = { level: "warn", code: "few", field: "bidders", message: "登记以后随即发布终止公告" };
const missing: Finding = { level: "block", code: "form.missing", field: "day", message: "请填写日期" };

function render(findings: Finding[]) {
  const page = renderToStaticMarkup(<FindingList findings={findings} />);
  const [visible = "", folded = ""] = page.split("<details>");
  return { visible, folded };
}

it("shows a warning about an empty field, and does not count it as missing", () => {
  const { visible, folded } = render([warning]);
  expect(visible).toContain(warning.message);
  expect(folded).toBe("");
});

it("folds and counts only what is missing", () => {
  const { visible, folded } = render([warning, missing]);
  expect(visible).toContain(warning.message);
  expect(visible).not.toContain(missing.message);
  expect(folded).toContain("尚有 1 处未填写");
});

it("shows a fault of what was typed", () => {
  const fault: Finding = { ...missing, code: "late", message: "日期太晚" };
  expect(render([fault]).visible).toContain(fault.message);
});

it("says once what follows from irregular findings, and not for other warnings", () => {
  const irregular = ["signed_on", "from"].map((field) => ({ ...warning, field, irregular: true }));
  expect(render(irregular).visible.match(/告知本单位负责人/g)).toHaveLength(1);
  expect(render([warning]).visible).not.toContain("告知本单位负责人");
});
