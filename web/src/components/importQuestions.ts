import type { Question } from "../api/types";
import type { Answers } from "./Questions";

interface Report {
  questions: Question[];
  assumed: Question[];
}

/**
 * Divides what a report asks into the questions that the user must answer, and the assumptions that she may change.
 * Scripts rely on the report's two lists, so an entry says by `display` if it belongs elsewhere on a page.
 */
export function arrangeQuestions(report: Report, answers: Answers): Report {
  const isAsked = (q: Question) => q.display === "question";
  const isPresumed = (q: Question) => q.display === "assumption";
  const isShown = (q: Question) => !q.display || (q.display === "none" && q.id in answers);
  const withoutDefault = (q: Question): Question => {
    const { answer: _, ...open } = q;
    return q.id in answers ? q : open;
  };

  return {
    questions: [
      ...report.questions.filter((q) => !isPresumed(q)),
      ...report.assumed.filter(isAsked).map(withoutDefault),
    ],
    assumed: [...report.questions.filter(isPresumed), ...report.assumed.filter(isShown)],
  };
}
