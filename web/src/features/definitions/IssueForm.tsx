import { useEditor } from "./context";
import { CheckField, FormRow, MultiSelectField, SelectField } from "./controls";
import { fieldOptions, optionsOf } from "./labels";
import type { Placed } from "./order";
import { TextInput } from "./TextInput";
import { documentVariablesOf, toChips } from "./texts";
import type { Editing, Line } from "./types";
import "./issue.css";

type Issue = NonNullable<Line["issue"]>;

/** Edits a step that issues a document, and previews that document. */
export function IssueForm({ value: v, onChange, at }: Editing<Issue> & { at: Placed }) {
  const { d } = useEditor();
  const variables = documentVariablesOf(d, at);
  return (
    <>
      <IssueTexts at={at} issue={v} onChange={(some) => onChange({ ...v, ...some })} />
      <FormRow
        lead="含义"
        hint="表示批准的文书出具后，办件在执行前又未获通过的，系统自动发文撤销。请核对含义与正文是否一致。"
      >
        <SelectField
          label="文书含义"
          value={v.means}
          options={optionsOf({ consent: "批准", refusal: "不予批准", done: "不作决定" })}
          onChange={(means) => onChange({ ...v, means })}
        />
      </FormRow>
      <FormRow lead="落款">
        <TextInput
          label="落款"
          variables={variables}
          value={v.signed}
          onChange={(signed) => onChange({ ...v, signed })}
        />
      </FormRow>
      {(d.public || v.applicant) && (
        <FormRow lead="送达居民">
          <CheckField
            label="申请居民可凭查询码查看、打印"
            value={v.applicant}
            onChange={(applicant) => onChange({ ...v, applicant, encloses: applicant ? v.encloses : undefined })}
          />
          {v.applicant && d.form.some((f) => f.type === "file") && (
            <MultiSelectField
              label="随附材料"
              placeholder="不附材料"
              value={v.encloses}
              options={fieldOptions(d.form.filter((f) => f.type === "file"))}
              onChange={(encloses) => onChange({ ...v, encloses })}
            />
          )}
        </FormRow>
      )}
      <IssuePreview at={at} issue={v} />
    </>
  );
}

/** The title, the addressee and the text of a document. onChange gets the one that has changed. */
export function IssueTexts({
  issue: v,
  onChange,
  at,
}: {
  issue: Issue;
  onChange: (some: Partial<Issue>) => void;
  at: Placed;
}) {
  const { d } = useEditor();
  const variables = documentVariablesOf(d, at);
  const secret = d.form.filter((f) => f.only?.length && [v.to, v.text, v.signed].join().includes(`{${f.name}}`));
  return (
    <>
      <FormRow lead="标题" hint="标题将写入办理记录，不得引用保密字段。">
        <TextInput label="文书标题" at={at} value={v.title} onChange={(title) => onChange({ title })} />
      </FormRow>
      <FormRow lead="主送" hint="选填。">
        <TextInput label="主送对象" variables={variables} value={v.to ?? ""} onChange={(to) => onChange({ to })} />
      </FormRow>
      <FormRow
        lead="正文"
        hint={
          secret.length > 0
            ? `每行为一段。正文引用了保密字段「${secret.map((f) => f.title).join("」「")}」，仅有权查看上述字段的人员可打开本文书。`
            : "每行为一段。"
        }
      >
        <TextInput
          label="文书正文"
          lines
          variables={variables}
          value={v.text}
          onChange={(text) => onChange({ text })}
        />
      </FormRow>
    </>
  );
}

export function IssuePreview({ issue: v, at }: { issue: Issue; at: Placed }) {
  const variables = documentVariablesOf(useEditor().d, at);
  const shown = (text = "") => toChips(text, variables);
  return (
    <FormRow lead="预览">
      <section className="def-letter" aria-label="文书预览">
        <p className="def-letter-title">{shown(v.title)}</p>
        {v.to && <p>{shown(v.to).replace(/[：: ]*$/, "：")}</p>}
        {shown(v.text)
          .split("\n")
          .map((paragraph, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: its words change under the caret
            <p key={i} className="def-letter-text">
              {paragraph.trim()}
            </p>
          ))}
        <p className="def-letter-signed">
          {shown(v.signed)}
          <br />
          【出具日期】
        </p>
      </section>
    </FormRow>
  );
}
