import { lazy } from "react";
import type { CaseDetail } from "../../api/types";
import type { Feature } from "../../app/feature";

const hasPoll = (detail: CaseDetail) => detail.procedure.board === "polls";

// These stages have no ballots or notice to show, so the phone's task page can answer them.
const proposalStages = ["advice", "committee-advice", "committee-opinion"];

/** Votes of residents and owners: the roll, ballots, the count and their printouts. */
export const polls: Feature = {
  routes: [
    { path: "/polls", lazy: () => import("./PollsPage") },
    { path: "/polls/:number", lazy: () => import("./PollPage") },
    { path: "/polls/:number/door", lazy: () => import("./EntryPage") },
    { path: "/polls/:number/paper", lazy: () => import("./EntryPage") },
  ],
  printRoutes: ["letters", "sheets", "tally", "visits"].map((paper) => ({
    path: `/polls/:number/${paper}`,
    lazy: () => import("./PrintoutPage"),
  })),
  menu: [{ key: "votes", to: "/polls", label: "表决" }],
  caseLinks: (detail) =>
    hasPoll(detail) ? [{ to: `/polls/${encodeURIComponent(detail.case.number)}`, label: "表决看板" }] : [],
  previewsNotices: hasPoll,
  slots: {
    caseButtons: {
      when: ({ detail }) => hasPoll(detail) && Boolean(detail.case.closed_at),
      Component: lazy(() => import("./StartAgain")),
    },
    answerBrief: {
      when: ({ detail, stage = "" }) => hasPoll(detail) && !proposalStages.includes(stage),
      Component: lazy(() => import("./VoteBrief")),
    },
    noticeFigures: {
      when: ({ notice: n }) => Boolean(n.public_page) && !n.series && (n.what === "provisional" || n.what === "result"),
      Component: lazy(() => import("./VoteResult")),
    },
  },
};
