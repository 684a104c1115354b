import { App } from "antd";
import { Columns, Figure, Measure } from "./Columns";
import { ComputedForm } from "./ComputedForm";
import { Conditions } from "./Conditions";
import { useEditor } from "./context";
import {
  Add,
  BlurTextField,
  CheckField,
  Fixed,
  FormRow,
  More,
  MultiSelectField,
  Part,
  SelectField,
  TextField,
  Tool,
} from "./controls";
import { days, unused, withType } from "./create";
import { putPlaces } from "./decimals";
import { fieldOptions, fieldTypes, happenedWords, optionsOf, stageOptions } from "./labels";
import { moved, without } from "./order";
import { PeriodInput } from "./Periods";
import { fillingStages, identifying } from "./privacy";
import { fixedTests, putChoice } from "./references";
import type { Choice, Field } from "./types";

const counted: Partial<Record<Field["type"], string>> = {
  text: "字",
  long: "字",
  phone: "位",
  units: "个",
  number: "",
  money: "",
  choices: "项",
  rows: "行",
  file: "个文件",
};

export const offeredTypes = optionsOf(fieldTypes);

/**
 * Edits one field of a procedure's form. `stays` means that a legal period or limit depends on the field, so it cannot
 * be deleted or change its type.
 */
export function FieldForm({ field: f, stays }: { field: Field; stays: boolean }) {
  const { d, edit } = useEditor();
  const put = (some: Partial<Field>) =>
    edit((old) => ({ ...old, form: old.form.map((o) => (o.name === f.name ? { ...o, ...some } : o)) }));
  const earlier = d.form.slice(0, d.form.indexOf(f));
  const bounds = ["number", "money", "date"].includes(f.type)
    ? earlier.filter((o) => o.type === f.type && o.places === f.places)
    : [];
  const deciding = fieldOptions(earlier.filter((o) => ["choice", "choices", "yes"].includes(o.type)));
  const ticks = fieldOptions(d.form.filter((o) => o.type === "yes" && o !== f));
  const readersHint = [
    identifying(f) ? "本字段始终保密：" : "选择环节后，本字段即为保密字段：",
    "仅所选环节的办理人、发起人及督查、审计岗位可查看。",
    fillingStages(d).length > 0 ? "需填表的环节可查看整张表单，系统已自动选中，不可移除。" : "",
  ].join("");
  return (
    <>
      <FormRow lead="名称">
        <TextField label="字段名称" value={f.title} maxLength={30} onChange={(title) => put({ title })} />
      </FormRow>
      <FormRow lead="类型" hint={stays && "该字段用于计算法定期限或人数，不得删除或更改类型。"}>
        <SelectField
          label="字段类型"
          value={f.type}
          options={offeredTypes}
          locked={stays}
          onChange={(type) => put(withType(f, type))}
        />
        {(f.type === "unit" || f.type === "units") && (
          <SelectField
            label="可选单位层级"
            value={f.level}
            options={optionsOf({ community: "社区", street: "街道", department: "区级部门" })}
            onChange={(level) => put({ level })}
          />
        )}
        {f.type !== "yes" && (
          <CheckField
            label={f.computed ? "无法计算时留空" : "选填"}
            value={f.optional}
            onChange={(optional) => put({ optional })}
          />
        )}
      </FormRow>
      {f.type === "number" && (
        <FormRow lead="小数位和单位">
          <Measure
            field={f}
            locked={stays}
            onPlaces={(places) => edit((old) => putPlaces(old, f, places))}
            onUnit={(unit) => put({ unit })}
          />
        </FormRow>
      )}
      <ComputedForm value={f} locked={stays} onChange={put} />
      {(f.type === "choice" || f.type === "choices") && <Choices field={f} onChange={(choices) => put({ choices })} />}
      {f.type === "rows" && <Columns value={f.columns ?? []} onChange={(columns) => put({ columns })} />}
      <FormRow lead="说明">
        <TextField
          label="填写说明"
          value={f.help}
          maxLength={200}
          placeholder="选填"
          onChange={(help) => put({ help })}
        />
      </FormRow>
      <FormRow lead={f.computed ? "计算时点" : "填写人"}>
        <SelectField
          label="填写环节"
          value={f.at}
          options={[{ value: "", label: f.computed ? "发起时" : "发起人（发起时填写）" }, ...stageOptions(d)]}
          onChange={(at) => put({ at })}
        />
      </FormRow>
      <More
        title="限制、条件和保密设置"
        used={
          f.least ||
          f.most ||
          f.within ||
          f.ahead ||
          f.happened ||
          f.when?.length ||
          f.only?.length ||
          f.type === "phone"
        }
      >
        {["number", "money", "choices", "rows"].includes(f.type) && (
          <FormRow lead="下限">
            <Figure field={f} label="下限" placeholder="不限" value={f.least} onChange={(least) => put({ least })} />
            <span>{counted[f.type]}</span>
          </FormRow>
        )}
        {f.type in counted && (
          <FormRow lead="上限">
            <Figure
              field={f}
              label="上限"
              placeholder={f.type === "money" ? "不限" : "默认"}
              value={f.most}
              onChange={(most) => put({ most })}
            />
            <span>{counted[f.type]}</span>
          </FormRow>
        )}
        {((bounds.length > 0 && f.computed?.op !== "after") || f.within) && (
          <FormRow lead={f.type === "date" ? "不早于" : "不超过"}>
            <SelectField
              label="限值参照字段"
              value={f.within}
              options={[{ value: "", label: "不限" }, ...fieldOptions(bounds)]}
              onChange={(within) => put({ within })}
            />
          </FormRow>
        )}
        {((f.type === "date" && !f.computed && !f.ahead) || f.happened) && (
          <FormRow lead="日期限制">
            <SelectField
              label="日期范围限制"
              value={f.happened}
              options={[
                { value: "", label: "不限" },
                { value: "by_today", label: happenedWords.by_today },
                ...(f.at || f.happened === "during_stage"
                  ? [{ value: "during_stage", label: happenedWords.during_stage }]
                  : []),
              ]}
              onChange={(how) => put({ happened: how === "by_today" || how === "during_stage" ? how : undefined })}
            />
          </FormRow>
        )}
        {f.type === "date" && !f.computed && (f.ahead || !f.happened) && (
          <FormRow lead="提前时长">
            <CheckField
              label="距填写当日至少"
              value={Boolean(f.ahead)}
              locked={f.ahead?.fixed}
              onChange={(is) => put({ ahead: is ? days(3) : undefined })}
            />
            {f.ahead && (
              <PeriodInput label="提前时长" not={["hour"]} value={f.ahead} onChange={(ahead) => put({ ahead })} />
            )}
          </FormRow>
        )}
        <FormRow lead="填写条件" hint={deciding.length === 0 && "可根据排在前面的单选、多选或勾选字段设置填写条件。"}>
          <Conditions always="始终填写" subjects={deciding} value={f.when} onChange={(when) => put({ when })} />
        </FormRow>
        <FormRow lead="查看范围" hint={readersHint}>
          <MultiSelectField
            label="可查看的环节"
            placeholder="可查看本办件的人员"
            value={f.only}
            options={stageOptions(d)}
            onChange={(only) => put({ only, shared: only.length > 0 ? f.shared : undefined })}
          />
        </FormRow>
        {(f.shared || (Boolean(f.only?.length) && ticks.length > 0)) && (
          <FormRow lead="当事人同意">
            <SelectField
              label="解除保密的条件"
              value={f.shared}
              options={[
                { value: "", label: "始终保密" },
                ...ticks.map((o) => ({ ...o, label: `勾选「${o.label}」后不再保密` })),
              ]}
              onChange={(shared) => put({ shared })}
            />
          </FormRow>
        )}
      </More>
    </>
  );
}

function Choices({ field, onChange }: { field: Field; onChange: (choices: Choice[]) => void }) {
  const { d, edit } = useEditor();
  const { message } = App.useApp();
  const choices = field.choices ?? [];
  const titles = choices.map((c) => c.title);
  const fixed = fixedTests(d).flatMap((t) => (t.of === field.name ? (t.is ?? []) : []));
  const put = (i: number, choice: Choice) => edit((old) => putChoice(old, field.name, i, choice));
  return (
    <FormRow lead="选项" hint="将多个选项归为一类（如：紧急）后，可按类别设置条件和期限。">
      {choices.map((c, i) => {
        const locked = fixed.includes(c.title) || fixed.includes(c.group ?? "");
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: its words change under the caret
          <Part key={i}>
            <BlurTextField
              label={`第 ${i + 1} 个选项`}
              value={c.title}
              maxLength={40}
              locked={locked}
              onChange={(title) =>
                title && !titles.includes(title) ? put(i, { ...c, title }) : message.warning("选项不得为空或重复。")
              }
            />
            <span className="def-group">
              <BlurTextField
                label={`第 ${i + 1} 个选项的类别`}
                placeholder="类别"
                value={c.group}
                maxLength={20}
                locked={locked}
                onChange={(group) => put(i, { ...c, group })}
              />
            </span>
            <Tool does="up" label="选项上移" onClick={i > 0 ? () => onChange(moved(choices, i, i - 1)) : undefined} />
            {locked ? (
              <Fixed />
            ) : (
              <Tool does="remove" label="删除该选项" onClick={() => onChange(without(choices, i))} />
            )}
          </Part>
        );
      })}
      <Add typing onClick={() => onChange([...choices, { title: unused("新选项", titles) }])}>
        添加选项
      </Add>
    </FormRow>
  );
}
