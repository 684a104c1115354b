import { expect, it } from "vitest";
import type { Question } from "../api/types";
import { shownAssumptions } from "./importQuestions";

const assumed: Question[] = [
  { id: "assumed", text: "", choices: [], answer: "keep" },
  { id: "everyday", text: "", choices: [], answer: "keep", display: "none" },
];

it("leaves out a summary that serves nobody, unless the user has changed it", () => {
  expect(shownAssumptions(assumed, {}).map((q) => q.id)).toEqual(["assumed"]);
  expect(shownAssumptions(assumed, { everyday: "mark" })).toEqual(assumed);
});
