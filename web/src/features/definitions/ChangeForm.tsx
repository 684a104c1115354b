import { reportedFields, updatableFields } from "./change";
import { useEditor } from "./context";
import { Add, FormRow, MultiSelectField, Part, SelectField, Tool } from "./controls";
import { fieldOptions } from "./labels";
import { type Placed, replaced, without } from "./order";
import type { Editing, Stage } from "./types";
import { WhoInput } from "./WhoInput";

// Settings for the stages that change an approved case while it is being carried out (see change.ts).

type Props = Editing<Stage> & { at: Placed };

/** Edits which other posts may start such a stage on demand. */
export function Starters({ value: s, onChange }: Editing<Stage>) {
  const { d } = useEditor();
  const also = s.also ?? [];
  return (
    <FormRow
      lead="其他发起人"
      hint="转入执行后，所列岗位可随时在办件页发起本环节，常规流程不经过本环节。其中撤销办件的答复，批准前也可使用。"
    >
      {also.map((who, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a post has nothing but its place
        <Part key={i}>
          <WhoInput
            label="其他发起岗位"
            withOffices
            value={who}
            onChange={(next) => onChange({ ...s, also: replaced(also, i, next) })}
          />
          <Tool does="remove" label="移除该岗位" onClick={() => onChange({ ...s, also: without(also, i) })} />
        </Part>
      ))}
      <Add onClick={() => onChange({ ...s, also: [...also, d.above] })}>添加岗位</Add>
    </FormRow>
  );
}

/** Selects the earlier fields of the form that the stage updates to their current values. */
export function Updates({ value: s, onChange, at }: Props) {
  const { d } = useEditor();
  const fields = updatableFields(d, at);
  if (fields.length === 0 && !s.updates?.length) {
    return null;
  }

  const put = (updates: string[] | undefined, adopts = s.adopts) => {
    const kept = Object.entries(adopts ?? {}).filter(([name, reported]) => reported && updates?.includes(name));
    onChange({ ...s, updates, adopts: kept.length > 0 ? Object.fromEntries(kept) : undefined });
  };
  const adopting = fields.filter((f) => s.updates?.includes(f.name) && reportedFields(d, at, f).length > 0);
  return (
    <FormRow
      lead="更新字段"
      hint="所选字段更新后，相关金额自动重新计算；周岁计算至办理当日。采用他人报告的内容时，本环节只核实，不录入。"
    >
      <MultiSelectField
        label="需更新的字段"
        placeholder="未选择（不更新任何字段）"
        value={s.updates}
        options={fieldOptions(fields)}
        onChange={(updates) => put(updates)}
      />
      {adopting.map((f) => (
        <Part key={f.name}>
          <span>{f.title}</span>
          <SelectField
            label={`${f.title}的新内容`}
            value={s.adopts?.[f.name]}
            options={[
              { value: "", label: "在本环节录入" },
              ...reportedFields(d, at, f).map((o) => ({ value: o.name, label: `采用「${o.title}」` })),
            ]}
            onChange={(reported) => put(s.updates, { ...s.adopts, [f.name]: reported ?? "" })}
          />
        </Part>
      ))}
    </FormRow>
  );
}
