import { useEditor } from "./context";
import { CheckField, FormRow, More, SelectField, TextField } from "./controls";
import { workdays } from "./create";
import { lineOptions } from "./labels";
import { Periods } from "./Periods";
import { type Placed, reachOf } from "./order";
import { withTarget } from "./references";
import type { Editing, Stage } from "./types";

/** Whether a stage can return the application to the applicant for a supplement (补正). */
export function SupplementInput({ value: s, onChange, at }: Editing<Stage> & { at: Placed }) {
  const { d } = useEditor();
  const { supplement } = s;
  const put = (next: Stage["supplement"]) => onChange({ ...s, supplement: next });
  const isPossible = !s.system && (!s.sign || s.sign === "any") && !at.within.some((p) => p.line.every);
  if (!supplement && !isPossible) {
    return null;
  }
  const top = at.within[0] ?? at;
  const earlier = reachOf(d, top).filter((p) => p.index < top.index);
  const who = d.public
    ? "居民可凭查询码自行补正，也可由发起岗位代办，该岗位因此可查看全部保密字段。逾期未补正的，办件结束。"
    : "发起人可修改申请表或放弃申请。";
  return (
    <>
      <FormRow lead="补正" hint={supplement && `本环节将增加一项答复，办理人须写明补正内容。${who}`}>
        <CheckField
          label="允许退回申请人补正"
          value={Boolean(supplement)}
          onChange={(is) => put(is ? {} : undefined)}
        />
      </FormRow>
      {supplement && (
        <More title="补正按钮、期限及后续流转" used={supplement.label || supplement.within || supplement.then}>
          <FormRow lead="按钮">
            <TextField
              label="补正按钮名称"
              value={supplement.label}
              maxLength={30}
              placeholder="一次告知要补正的内容"
              onChange={(label) => put({ ...supplement, label })}
            />
          </FormRow>
          <FormRow lead="补正期限">
            <Periods
              value={supplement.within ?? [workdays(10)]}
              onChange={(within) => put({ ...supplement, within })}
            />
          </FormRow>
          <FormRow lead="补正后流转" hint="补正涉及已审批的金额或条件中引用的字段时，办件一律从相应环节重新办理。">
            <SelectField
              label="补正后返回的环节"
              value={supplement.then}
              options={[
                { value: "", label: "已同意的环节重新审批" },
                { value: top.name, label: "返回本环节" },
                ...lineOptions(d, earlier),
              ]}
              onChange={(to) => put(withTarget(supplement, to || undefined))}
            />
          </FormRow>
        </More>
      )}
    </>
  );
}
