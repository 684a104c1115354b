import type { CaseDetail, PlacedNotice } from "../../../api/types";

/** Whether a case has notices that are also published outside, on the official platform. */
export const hasPlacements = (detail: CaseDetail) =>
  detail.notices.length > 0 && /^(purchase|grant)(-|$)/.test(detail.case.kind);

/** Whether a notice must appear outside, and nobody has registered where it did. */
export const lacksPlacement = (notice: PlacedNotice) => notice.required && !notice.current;
