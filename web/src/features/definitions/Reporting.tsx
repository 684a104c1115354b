// The editor's settings for procedures in which residents report problems: emergencies, triage, reopening a closed
// report, revising a choice, and merging duplicates.

import { Conditions, subjectsOf } from "./Conditions";
import { useEditor } from "./context";
import { CheckField, FormRow, MultiSelectField, Part, SelectField } from "./controls";
import { uniqueName } from "./create";
import { fieldOptions } from "./labels";
import { PeriodInput } from "./Periods";
import { withTarget } from "./references";
import type { Answer, Definition, Editing } from "./types";

/** Turns reopening on, with the two fields that it fills in. */
function withReopening(d: Definition): Definition {
  const mark = uniqueName(d, "f");
  const marked: Definition = {
    ...d,
    form: [...d.form, { name: mark, title: "办结以后，居民反映没有解决", type: "yes" }],
  };
  const reason = uniqueName(marked, "f");
  return {
    ...marked,
    form: [
      ...marked.form,
      { name: reason, title: "原办件和现在的情况", type: "long", most: 600, when: [{ of: mark, is: ["yes"] }] },
    ],
    reopen: { within: { n: 15, unit: "day" }, mark, reason },
  };
}

export function ReportingBasics() {
  const { d, edit } = useEditor();
  const { reopen } = d;
  const filed = d.form.filter((f) => !f.at);
  const put = (some: Partial<Definition>) => edit((old) => ({ ...old, ...some }));
  const fields = (type: string) => fieldOptions(filed.filter((f) => f.type === type));
  const turnOn = () => {
    const mark = filed.find((f) => f.title === "办结以后，居民反映没有解决")?.name;
    const reason = filed.find((f) => f.type === "long" && f.when?.[0]?.of === mark)?.name;
    return mark && reason ? put({ reopen: { within: { n: 15, unit: "day" }, mark, reason } }) : edit(withReopening);
  };
  return (
    <>
      {(d.public || Boolean(d.urgent?.length)) && (
        <FormRow
          lead="紧急事项"
          hint="办件标题标注紧急，向居民显示报警电话，超期立即报告上级。期限在各环节和时限中另行设置。"
        >
          <Conditions
            always="不区分紧急程度"
            subjects={subjectsOf(d).filter((o) => filed.some((f) => f.name === o.value))}
            value={d.urgent}
            onChange={(urgent) => put({ urgent })}
          />
        </FormRow>
      )}
      {(d.public || d.triage) && (
        <FormRow
          lead="待分派"
          hint="热线转入时，可暂不填写首个环节能够更正的字段。系统将勾选此处的标记字段，并交该环节补填。"
        >
          <SelectField
            label="待分派标记字段"
            value={d.triage}
            options={[{ value: "", label: "热线转入时须填写完整" }, ...fields("yes")]}
            onChange={(triage) => put({ triage: triage || undefined })}
          />
        </FormRow>
      )}
      {(d.public || reopen) && (
        <FormRow lead="要求重办" hint={reopen && "重办时另立办件，查询码不变。步骤的条件可引用重办标记字段。"}>
          <CheckField
            label="办结后允许居民要求重办"
            value={Boolean(reopen)}
            onChange={(is) => (is ? turnOn() : put({ reopen: undefined }))}
          />
          {reopen && (
            <>
              <Part>
                <PeriodInput
                  label="申请重办期限"
                  value={reopen.within}
                  onChange={(within) => put({ reopen: { ...reopen, within } })}
                />
                <span>以内</span>
              </Part>
              <SelectField
                label="重办标记字段"
                value={reopen.mark}
                options={fields("yes")}
                onChange={(mark) => put({ reopen: { ...reopen, mark } })}
              />
              <SelectField
                label="情况说明字段"
                value={reopen.reason}
                options={fields("long")}
                onChange={(reason) => put({ reopen: { ...reopen, reason } })}
              />
            </>
          )}
        </FormRow>
      )}
    </>
  );
}

export function ReportingAnswer({ value: a, onChange, stage }: Editing<Answer> & { stage: string }) {
  const { d } = useEditor();
  if (!d.public && !a.revises?.length && !a.joins) {
    return null;
  }
  const revisable = d.form.filter((f) => !f.at && (f.type === "choice" || f.name === d.concerned));
  return (
    <>
      <FormRow lead="更正" hint="居民选择有误时，办理人可通过该答复更正，办件从「后续流转」指定的步骤继续办理。">
        <MultiSelectField
          label="可更正的字段"
          placeholder="未选择（不允许更正）"
          value={a.revises}
          options={fieldOptions(revisable)}
          onChange={(revises) => onChange({ ...(a.then ? a : withTarget(a, stage)), revises })}
        />
      </FormRow>
      <FormRow lead="并案">
        <CheckField
          label="答复时并入先登记的办件，随其办结"
          value={a.joins}
          onChange={(joins) => onChange({ ...(joins ? withTarget(a, stage) : a), joins })}
        />
      </FormRow>
    </>
  );
}
