import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { AlterationNote } from "./AlterationNote";

it("names the report only above the list of doubtful payments", () => {
  expect(renderToStaticMarkup(<AlterationNote altered="warned_payment" />)).toContain("总览");
  expect(renderToStaticMarkup(<AlterationNote altered="corrected" />)).toBe("");
  expect(renderToStaticMarkup(<AlterationNote />)).toBe("");
});
