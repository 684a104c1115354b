import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import type { CaseDetail } from "../../api/types";
import { AdmissionCondition } from "./AdmissionCondition";

function html(...tasks: object[]) {
  return renderToStaticMarkup(
    <AdmissionCondition detail={{ case: { kind: "admission" }, tasks } as unknown as CaseDetail} />,
  );
}

test("only the last decision sets the condition", () => {
  const conditional = { stage: "decision", answer: "agree_if", opinion: "不得考核排名" };
  expect(html(conditional, { stage: "funding" })).toContain("不得考核排名");
  expect(html(conditional, { stage: "decision", answer: "agree" })).toBe("");
  expect(html({ ...conditional, stage: "joint-review" })).toBe("");
});
