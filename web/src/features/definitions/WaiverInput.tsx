import { useEditor } from "./context";
import { FormRow, More, TextField } from "./controls";
import type { Editing, Line } from "./types";

/** The warnings that go away when the step states a reason. */
const waivable = ["pays.early", "pays.amount", "grant.early"];

/**
 * Edits the reason why a step is exempt from one of two rules: that a case needs somebody's approval, and that a
 * refusal stops it.
 */
export function WaiverInput({ value: l, onChange }: Editing<Line>) {
  const { proof } = useEditor();
  const means = l.ask?.answers.map((a, i) => a.means ?? proof?.words.find((w) => w.line === l.name)?.means?.[i]);
  const isEarly = proof?.warnings.some((w) => w.line === l.name && waivable.includes(w.code));
  if (l.unapproved || isEarly || l.phase || l.end?.state === "completed") {
    return (
      <More title="无需审批的办件" used={l.unapproved}>
        <FormRow lead="原因" hint="未填写原因时，办件须经发起人以外的人员同意，方可进入本步骤。">
          <TextField
            label="无需审批的原因"
            value={l.unapproved}
            maxLength={120}
            placeholder="如：仅作登记，不涉及审批"
            onChange={(unapproved) => onChange({ ...l, unapproved })}
          />
        </FormRow>
      </More>
    );
  }
  if (!l.nonbinding && !l.open && !means?.includes("refusal")) {
    return null;
  }
  return (
    <More title="本环节意见仅供参考" used={l.nonbinding}>
      <FormRow lead="原因" hint="未填写原因时，本环节不同意或未通过的办件不得批准，该意见被推翻的除外。">
        <TextField
          label="意见仅供参考的原因"
          value={l.nonbinding}
          maxLength={120}
          placeholder="如：法律顾问的意见供负责人参考"
          onChange={(nonbinding) => onChange({ ...l, nonbinding })}
        />
      </FormRow>
    </More>
  );
}
