// The editor's forms for steps that call an external system, and for steps that wait for its answer.
import { useDefinitions } from "./api";
import { useEditor } from "./context";
import { FormRow, MultiSelectField, SelectField, TextField } from "./controls";
import { fieldOptions } from "./labels";
import type { Placed } from "./order";
import type { Editing, Line, Stage } from "./types";
import { WhoInput } from "./WhoInput";

function ConnectionInput({ value, onChange, use }: Editing<string> & { use: "sends" | "answers" }) {
  const registered = useDefinitions().data?.connections ?? [];
  const options = registered
    .filter((c) => c[use])
    .map((c) => ({ value: c.name, label: c.disabled ? `${c.name}（已停用）` : c.name }));
  const lacking = use === "sends" ? "已设置接收地址" : "已指定答复账号";
  return (
    <FormRow
      lead={use === "sends" ? "接收系统" : "答复系统"}
      hint={options.length === 0 && `暂无${lacking}的外部系统。请先在「管理 › 系统对接 › 对外发送」中登记。`}
    >
      <SelectField label="外部系统" value={value} options={options} onChange={onChange} />
    </FormRow>
  );
}

/** Edits a call to an external system: which system, which fields are sent, and who is told if the call fails. */
export function CallForm({ value: c, onChange }: Editing<NonNullable<Line["call"]>>) {
  const { d } = useEditor();
  const sendable = d.form.filter((f) => f.type !== "file");
  const secret = sendable.filter((f) => f.only?.length || c.private?.includes(f.name));
  const plain = sendable.filter((f) => !secret.includes(f) || c.fields?.includes(f.name));
  return (
    <>
      <FormRow lead="名称">
        <TextField label="步骤名称" value={c.title} maxLength={20} onChange={(title) => onChange({ ...c, title })} />
      </FormRow>
      <ConnectionInput use="sends" value={c.connection} onChange={(connection) => onChange({ ...c, connection })} />
      <FormRow lead="发送内容" hint="办件编号始终发送，未选字段及上传的材料不发送。">
        <MultiSelectField
          label="发送的字段"
          placeholder="仅发送办件编号"
          value={c.fields}
          options={fieldOptions(plain)}
          onChange={(fields) => onChange({ ...c, fields })}
        />
      </FormRow>
      {secret.length > 0 && (
        <FormRow lead="保密字段" hint="所选字段将原样发送至对方系统，发送后本平台无法再对其保密或删除。">
          <MultiSelectField
            label="发送的保密字段"
            placeholder="均不发送"
            value={c.private}
            options={fieldOptions(secret)}
            onChange={(chosen) => onChange({ ...c, private: chosen })}
          />
        </FormRow>
      )}
      <FormRow lead="发送失败" hint="系统将持续重发，并向该岗位发送待办；送达后待办自动结束。">
        <WhoInput label="发送失败的通知对象" value={c.who} onChange={(who) => onChange({ ...c, who })} />
      </FormRow>
    </>
  );
}

/** The system that answers a stage, and the post that follows it up. */
export function SystemInput({ value: s, onChange, at }: Editing<Stage> & { at: Placed }) {
  return (
    <>
      <ConnectionInput use="answers" value={s.system ?? ""} onChange={(system) => onChange({ ...s, system })} />
      <FormRow lead="跟进" hint="该岗位同时收到待办，对方未答复时可代为登记。外部系统仅反馈事实和结果，不得审批。">
        <WhoInput label="跟进人" at={at} value={s.who} onChange={(who) => onChange({ ...s, who })} />
      </FormRow>
    </>
  );
}

/** The codes that the other system's developers need, which the editor otherwise hides. */
export function SystemCodes({ stage, at }: { stage: Stage; at: Placed }) {
  const fields = useEditor().d.form.filter((f) => f.at === at.name && !f.computed);
  return (
    <FormRow lead="对接代码" hint="对方系统答复时须使用这些代码，请提供给对方技术人员。">
      <span>
        答复：{stage.answers.map((a) => `${a.label} ${a.answer}`).join("，")}
        {fields.length > 0 && `。字段：${fields.map((f) => `${f.title} ${f.name}`).join("，")}`}
      </span>
    </FormRow>
  );
}
