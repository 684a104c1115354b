import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import type { ActionOffer } from "../../api/types";
import { OpinionBox } from "./OpinionBox";

test.each([
  [true, "仅本办件的发起、审查岗位"],
  [false, "有权查看本办件的人员均可见"],
])("says who reads the opinion (private: %s)", (isPrivate, readers) => {
  const needs = { opinion: true, attachment: false, target: false, private: isPrivate };
  const html = renderToStaticMarkup(
    <OpinionBox offer={{ action: "answer", needs } as ActionOffer} value="" onChange={() => {}} />,
  );
  expect(html).toContain(readers);
});

test("calls the opinion what the answer calls it", () => {
  const needs = { opinion: true, attachment: false, target: false, opinion_title: "审计结果" };
  const html = renderToStaticMarkup(
    <OpinionBox offer={{ action: "answer", needs } as ActionOffer} value="" onChange={() => {}} />,
  );
  expect(html).toContain('for="opinion">审计结果');
});
