import { lazy } from "react";
import type { Feature } from "../../app/feature";
import { stageDocuments } from "./documents/stages";
import { followsEvaluation } from "./evaluation/stages";
import { hasPlacements } from "./notices/kinds";
import { handlesObjections } from "./suppliers/stages";

const contractLink = (id: string) => `/contracts/${encodeURIComponent(id)}`;

/** Purchases of services: suppliers, their offers and letters, and contracts. */
export const purchases: Feature = {
  routes: [
    { path: "/cases/:number/rounds", lazy: () => import("./suppliers/RoundsPage") },
    { path: "/suppliers", lazy: () => import("./suppliers/SuppliersPage") },
    { path: "/contracts", lazy: () => import("./contracts/ContractsPage") },
    { path: "/contracts/new", lazy: () => import("./contracts/RegisterPage") },
    { path: "/contracts/:id", lazy: () => import("./contracts/ContractPage") },
  ],
  menu: [{ key: "contracts", to: "/contracts", also: "/suppliers", label: "合同" }],
  caseLinks: ({ contract }) => (contract?.id ? [{ to: contractLink(contract.id), label: "合同" }] : []),
  messageTarget: ({ contract, kind }) => {
    if (kind === "mandate") {
      return "/suppliers";
    }
    return contract ? contractLink(contract) : undefined;
  },
  formWidgets: {
    evaluation: lazy(() => import("./evaluation/EvaluationWidget")),
    marks: lazy(() => import("./evaluation/MarksWidget")),
    reported: lazy(() => import("./evaluation/ReportedWidget")),
  },
  slots: {
    caseTodos: {
      when: ({ detail }) => hasPlacements(detail) || Boolean(detail.contract),
      Component: lazy(() => import("./CaseTodos")),
    },
    caseNotices: {
      when: ({ detail }) => hasPlacements(detail),
      Component: lazy(() => import("./notices/Placements")),
    },
    answerBrief: {
      when: ({ detail, stage }) =>
        detail.case.kind === "purchase" ||
        stageDocuments(detail, stage) !== undefined ||
        followsEvaluation(detail, stage) ||
        handlesObjections(detail, stage),
      Component: lazy(() => import("./AnswerBrief")),
    },
    casePanels: {
      when: ({ detail }) => Boolean(detail.procedure.tenders),
      Component: lazy(() => import("./suppliers/CasePanels")),
    },
  },
};
