import type { CaseDetail } from "../../../api/types";

/** The stage of each procedure that handles the objections to a public display. */
const objectionStages: Record<string, string> = { grant: "objections", purchase: "argument" };

/** Whether a stage handles objections, so that its task shows the suppliers' letters. */
export function handlesObjections(detail: CaseDetail, stage = ""): boolean {
  return objectionStages[detail.case.kind] === stage;
}
