import type { CaseDetail } from "../../../api/types";

/** The documents that a task needs. */
export interface StageDocuments {
  /** Kinds that are drafted from what is being entered, with their names. */
  drafts?: [kind: string, name: string][];
  /** Kinds that are made from the record. */
  recorded?: string[];
}

const solicitation: StageDocuments = { drafts: [["purchase.solicitation", "采购文件"]] };
const reviewed: StageDocuments = { recorded: ["purchase.solicitation"] };
const acceptance: StageDocuments = { recorded: ["purchase.acceptance"] };
const reply: StageDocuments = { drafts: [["purchase.challenge_reply", "质疑答复函"]] };
const scores: [string, string][] = [
  ["purchase.score_sheet", "评分表"],
  ["purchase.score_summary", "评分汇总表"],
];

const byStage: Record<string, Record<string, StageDocuments>> = {
  purchase: {
    need: solicitation,
    counsel: reviewed,
    review: reviewed,
    general: reviewed,
    focused: reviewed,
    start: solicitation,
    change: solicitation,
    open: { drafts: [["purchase.opening", "开标记录"]] },
    report: { drafts: [...scores, ["purchase.report", "评审报告"]] },
    decide: { recorded: ["purchase.report", "purchase.score_summary"] },
    result: { drafts: [["purchase.award_letter", "通知书"]] },
    signed: { drafts: [["purchase.contract", "合同"]] },
    accepted: acceptance,
  },
  "purchase-challenge": { answer: reply, dismissal: reply },
  grant: { review: { drafts: scores } },
  "grant-project": { agreement: { drafts: [["grant.agreement", "资助协议"]] }, acceptance },
};

/** Methods in which the lowest price wins have no scores. */
const unscored = ["negotiation", "sole_source", "below_limit"];

export function stageDocuments(detail: CaseDetail, stage = ""): StageDocuments | undefined {
  const found = byStage[detail.case.kind]?.[stage];
  if (!found?.drafts || !unscored.includes(String(detail.filing.form.channel))) {
    return found;
  }
  return { drafts: found.drafts.filter((draft) => !scores.includes(draft)) };
}
