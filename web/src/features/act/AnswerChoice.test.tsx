import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { ActionOffer } from "../../api/types";
import { AnswerChoice } from "./AnswerChoice";

const submit = { answer: "submit", allowed: true, main: true, next: "下一步：一般是专家评审。" } as ActionOffer;
const supplement = { answer: "supplement", allowed: true, next: "下一步：补正。" } as ActionOffer;

const render = (chosen: ActionOffer, nextByForm?: string) =>
  renderToStaticMarkup(
    <AnswerChoice offers={[submit, supplement]} chosen={chosen} nextByForm={nextByForm} onChoose={() => undefined} />,
  );

it("says what the form's values lead to, in place of the usual step of the main answer", () => {
  const byForm = "下一步：决定是否延长征集。";
  expect(render(submit)).toContain(submit.next);
  expect(render(submit, byForm)).toContain(byForm);
  expect(render(submit, byForm)).not.toContain(submit.next);
  expect(render(supplement, byForm)).toContain(supplement.next);
});

it("names no step while the form's values rule out the usual one and cannot be sent", () => {
  expect(render(submit, "")).not.toContain("下一步");
});
