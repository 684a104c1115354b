import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import type { ActionOffer, CaseDetail } from "../../api/types";
import { proposedAnswer } from "./actions";
import { AnswerWarnings, CaseWarnings } from "./CaseWarnings";

function html(state: string, notices: unknown[]) {
  const filing = { warnings: [{ level: "warn", code: "admission.near_negative", message: "与负面清单第 3 项相近" }] };
  return renderToStaticMarkup(<CaseWarnings detail={{ case: { state }, notices, filing } as unknown as CaseDetail} />);
}

test("warnings are shown until the case is past its review", () => {
  expect(html("running", [])).toContain("与负面清单第 3 项相近");
  expect(html("running", [{}])).toBe("");
  expect(html("executing", [])).toBe("");
});

test("doubts about an earlier answer are shown with its task", () => {
  const warnings = [{ task: "XW-1.4", title: "投票安排", code: "election.hours", message: "看不出几点结束" }];
  expect(renderToStaticMarkup(<AnswerWarnings detail={{ warnings } as CaseDetail} />)).toContain(
    "投票安排：看不出几点结束",
  );
  expect(renderToStaticMarkup(<AnswerWarnings detail={{} as CaseDetail} />)).toBe("");
});

test("a conditional decision is not proposed for having a form", () => {
  const offers = [
    { answer: "agree", allowed: true, needs: {} },
    { answer: "agree_if", allowed: true, needs: { form: true } },
  ] as ActionOffer[];
  expect(proposedAnswer(offers, false)).toBeUndefined();
});
