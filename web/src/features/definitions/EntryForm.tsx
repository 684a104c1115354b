import { useEditor } from "./context";
import { CheckField, FormRow, MultiSelectField, SelectField, TextField } from "./controls";
import { fieldOptions } from "./labels";
import { mapLines } from "./order";
import type { Editing, Line, Option } from "./types";
import { postOptions } from "./WhoInput";

type Entry = NonNullable<Line["enter"]>;
type Readers = NonNullable<Entry["readers"]> | "";
type Key = NonNullable<Entry["key"]> | "";

const unset = { value: "", label: "未选择，按默认设置" } as const;

const readersOptions: Option<Readers>[] = [
  { value: "case", label: "可查看来源办件的人员" },
  { value: "posts", label: "可查看来源办件的人员及指定岗位" },
  { value: "district", label: "全区工作人员" },
];

const readersHints: Record<Readers, string> = {
  "": "默认：驻区单位台账和「三个清单」台账不含个人信息字段时，全区均可查看；其余台账仅限可查看来源办件的人员。",
  case: "查询、导出及填表提示均适用该范围。",
  posts: "街道、社区岗位仅可查看本单位及下级单位的记录，部门岗位可查看全区记录。",
  district: "仅适用于单位、资源和项目，请勿登记个人信息。",
};

const keyOptions: Option<Key>[] = [
  { value: "case", label: "每个办件单独登记" },
  { value: "field", label: "按证件号码合并" },
  { value: "name", label: "按名称合并" },
];

const keyHints: Record<Key, string> = {
  "": "默认：以单位、项目或场地命名的记录按名称合并，其余按办件单独登记。",
  case: "适用于发放、补贴等须逐笔列明的台账。",
  field: "按身份证号码或统一社会信用代码合并，同一单位的新办件更新原记录；号码不完整的单独登记。",
  name: "同一单位的新办件更新原记录。因人员可能重名，不适用于人员台账。",
};

const settingsOf = ({ readers, posts, key, key_field }: Entry) => ({ readers, posts, key, key_field });

/** Edits a step that writes a row into a register, which is a table that cases fill. */
export function EntryForm({ value: e, onChange }: Editing<Entry>) {
  const { form } = useEditor().d;
  const [first = "", ...rest] = e.fields;
  return (
    <>
      <FormRow lead="台账">
        <TextField
          label="台账名称"
          value={e.register}
          maxLength={20}
          onChange={(register) => onChange({ ...e, register })}
        />
      </FormRow>
      <FormRow lead="记录名称">
        <SelectField
          label="用作记录名称的字段"
          value={first}
          options={fieldOptions(form.filter((f) => f.type === "text" || f.type === "choice"))}
          onChange={(name) => onChange({ ...e, fields: [name, ...rest.filter((other) => other !== name)] })}
        />
      </FormRow>
      <FormRow lead="其他字段" hint="保密字段也可登记，其查看权限与来源办件一致。">
        <MultiSelectField
          label="其他登记字段"
          value={rest}
          options={fieldOptions(form.filter((f) => f.name !== first))}
          onChange={(names) => onChange({ ...e, fields: [first, ...names] })}
        />
        <CheckField label="发起人" value={e.filer} onChange={(v) => onChange({ ...e, filer: v || undefined })} />
        <CheckField label="审批人" value={e.approver} onChange={(v) => onChange({ ...e, approver: v || undefined })} />
      </FormRow>
      <Settings of={e} />
      <FormRow lead="状态">
        <TextField
          label="台账状态"
          placeholder="选填，如：进行中"
          value={e.state}
          maxLength={10}
          onChange={(state) => onChange({ ...e, state })}
        />
      </FormRow>
      <FormRow lead="中途结束">
        <TextField
          label="办件中途结束时的台账状态"
          placeholder="如：已中止；留空则状态不变"
          value={e.otherwise}
          maxLength={10}
          onChange={(otherwise) => onChange({ ...e, otherwise })}
        />
      </FormRow>
    </>
  );
}

/** The readers and the key of a register. They change in all steps that write into it. */
function Settings({ of: e }: { of: Entry }) {
  const { d, edit, posts } = useEditor();
  const set = (some: Partial<Entry>) =>
    edit((old) =>
      mapLines(old, (l) =>
        l.enter?.register === e.register ? { ...l, enter: { ...l.enter, ...settingsOf(e), ...some } } : l,
      ),
    );
  return (
    <>
      <FormRow lead="查看范围" hint={readersHints[e.readers ?? ""]}>
        <SelectField<Readers>
          label="台账查看范围"
          value={e.readers}
          options={e.readers ? readersOptions : [unset, ...readersOptions]}
          onChange={(readers) => set({ readers: readers || undefined, posts: undefined })}
        />
        {e.readers === "posts" && (
          <MultiSelectField
            label="可查看的岗位"
            value={e.posts}
            options={postOptions(posts)}
            onChange={(chosen) => set({ posts: chosen })}
          />
        )}
      </FormRow>
      <FormRow lead="合并规则" hint={keyHints[e.key ?? ""]}>
        <SelectField<Key>
          label="合并规则"
          value={e.key}
          options={e.key ? keyOptions : [unset, ...keyOptions]}
          onChange={(key) => set({ key: key || undefined, key_field: undefined })}
        />
        {e.key === "field" && (
          <SelectField
            label="证件号码字段"
            value={e.key_field}
            options={fieldOptions(d.form.filter((f) => f.type === "id" || f.type === "text"))}
            onChange={(key_field) => set({ key_field })}
          />
        )}
      </FormRow>
    </>
  );
}
