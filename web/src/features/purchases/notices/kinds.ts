import type { CaseDetail } from "../../../api/types";

/** Whether a case has notices that are also published outside, on the official platform. */
export const hasPlacements = (detail: CaseDetail) =>
  detail.notices.length > 0 && /^(purchase|grant)(-|$)/.test(detail.case.kind);
