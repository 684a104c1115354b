import { lazy } from "react";
import type { CaseDetail } from "../../api/types";
import type { Feature } from "../../app/feature";
import { renewalLink } from "./renewal";

const hasElection = (detail: CaseDetail) => detail.procedure.board === "elections";

/** Elections of residents' committees: terms, the electoral roll, attendance, count sheets and certificates. */
export const elections: Feature = {
  routes: [
    { path: "/elections", lazy: () => import("./ElectionsPage") },
    { path: "/elections/terms", lazy: () => import("./TermsPage") },
    { path: "/elections/papers", lazy: () => import("./StreetPapersPage") },
    { path: "/elections/:number", lazy: () => import("./ElectionPage") },
    { path: "/elections/:number/ballots/:ballot/voters", lazy: () => import("./attendance/CheckInPage") },
    { path: "/elections/:number/roll", lazy: () => import("./roll/RollPage") },
  ],
  printRoutes: [{ path: "/elections/:number/roll/print", lazy: () => import("./roll/RollPrintPage") }],
  menu: [{ key: "elections", to: "/elections", label: "换届" }],
  caseLinks: (detail) =>
    hasElection(detail)
      ? [{ to: `/elections/${encodeURIComponent(detail.case.number)}`, label: "选举进度和计票" }]
      : [],
  messageLinks: ({ communities }) =>
    communities ? [{ to: renewalLink(communities), label: "发起换届工作", primary: true }] : [],
  formWidgets: {
    roll: lazy(() => import("./picker/RollWidget")),
    among: lazy(() => import("./picker/AmongWidget")),
    rows: lazy(() => import("./picker/RowsWidget")),
  },
  slots: {
    accountPanels: {
      when: ({ me }) => me.posts.some((p) => p.role === "admin"),
      Component: lazy(() => import("./DuePosts")),
    },
    dutyForms: {
      when: ({ duties }) => duties.some((duty) => duty.my && duty.id.startsWith("post/")),
      Component: lazy(() => import("./DuePosts")),
    },
    answerBrief: {
      when: ({ detail, stage, answer }) => hasElection(detail) && stage === "witness" && answer === "object",
      Component: lazy(() => import("./WitnessBrief")),
    },
    casePanels: {
      when: ({ detail }) => detail.case.kind === "election-programme" && Boolean(detail.family?.children.length),
      Component: lazy(() => import("./ProgrammePapers")),
    },
    caseNotices: { when: ({ detail }) => hasElection(detail), Component: lazy(() => import("./NoticeSeries")) },
  },
};
