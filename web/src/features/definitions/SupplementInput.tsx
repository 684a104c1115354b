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
    ? "居民凭查询码自己补，也可以由发起的岗位代办，这个岗位因此能看全部保密栏目。到期不补的，办件结束。"
    : "发起人改申请表，或者不再申请。";
  return (
    <>
      <FormRow lead="补正" hint={supplement && `本环节多一个答复，须写明补什么。${who}`}>
        <CheckField
          label="可以退回申请人补正"
          value={Boolean(supplement)}
          onChange={(is) => put(is ? {} : undefined)}
        />
      </FormRow>
      {supplement && (
        <More title="补正的按钮、期限、补正以后" used={supplement.label || supplement.within || supplement.then}>
          <FormRow lead="按钮">
            <TextField
              label="要求补正的按钮文字"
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
          <FormRow lead="补正以后" hint="改了前面的环节批过的金额，或者条件里的栏目，总会从那一步重办。">
            <SelectField
              label="补正以后回到"
              value={supplement.then}
              options={[
                { value: "", label: "前面同意过的环节再批一次" },
                { value: top.name, label: "回到本环节" },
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
