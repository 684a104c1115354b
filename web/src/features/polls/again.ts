import type { Board, CaseDetail, FormData, Procedure } from "../../api/types";
import { copyForm } from "../../lib/form";

/** Settings that an earlier form left off unless they were sought out. A new vote gets today's defaults for them. */
const offUnlessChosen = ["proxy", "extension"];

/** The first version whose form presets these settings, so that one that is off has been turned off. */
const firstVersionWithPresets = 3;

/**
 * Whether a vote has ended without passing, so that it can be started again. One that another case has opened is
 * started again from that case.
 */
export function canStartAgain(c: CaseDetail["case"], outcome: Board["outcome"]["code"]): boolean {
  return Boolean(c.closed_at) && !c.parent && outcome !== "passed";
}

/** The form of a new vote on the scheme of an earlier one, for the latest version of the steps. */
export function formToStartAgain(
  { schema, fixed = [] }: Pick<Procedure, "schema" | "fixed">,
  form: FormData,
): FormData {
  if (Number(form.version) >= firstVersionWithPresets) {
    return copyForm(schema, { extension: 0, ...form }, fixed);
  }
  return copyForm(schema, form, [...fixed, ...offUnlessChosen.filter((field) => !form[field])]);
}
