import { describe, expect, it } from "vitest";
import type { Question } from "../api/types";
import { arrangeQuestions } from "./importQuestions";

const question = (id: string, more: Partial<Question> = {}): Question => ({ id, text: id, choices: [], ...more });

const report = {
  questions: [
    question("open"),
    question("optional", { optional: true }),
    question("presumed", { answer: "keep", display: "assumption" }),
  ],
  assumed: [
    question("assumed", { answer: "keep" }),
    question("everyday", { answer: "keep", display: "none" }),
    question("doubtful", { answer: "no", display: "question" }),
  ],
};

const idsOf = (questions: Question[]) => questions.map((q) => q.id);

describe("the questions of an import", () => {
  it("include those that a script may leave open, and have no default", () => {
    const { questions } = arrangeQuestions(report, {});
    expect(idsOf(questions.filter((q) => !q.answer))).toEqual(["open", "optional", "doubtful"]);
  });

  it("count as answered once the user has chosen, even the default", () => {
    const { questions } = arrangeQuestions(report, { doubtful: "no" });
    expect(idsOf(questions.filter((q) => q.answer))).toEqual(["doubtful"]);
  });

  it("leave out a summary that serves nobody, unless the user has changed it", () => {
    expect(idsOf(arrangeQuestions(report, {}).assumed)).toEqual(["presumed", "assumed"]);
    expect(idsOf(arrangeQuestions(report, { everyday: "mark" }).assumed)).toContain("everyday");
  });
});
