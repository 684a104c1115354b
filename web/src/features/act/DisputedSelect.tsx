import { Select } from "antd";
import type { Filing } from "../../api/types";
import { sectionsOf } from "../../lib/form";

interface Props {
  filing: Filing;
  value?: string[];
  onChange: (fields: string[]) => void;
}

/** Lets a reviewer select the fields of an application that are wrong. The applicant then sees them marked. */
export function DisputedSelect({ filing, value, onChange }: Props) {
  return (
    <div className="field">
      <label className="field-label" htmlFor="disputed">
        须更正的字段 <span className="muted">选填</span>
      </label>
      <Select
        id="disputed"
        mode="multiple"
        allowClear
        optionFilterProp="label"
        placeholder="所选字段将在申请表中标出"
        value={value ?? []}
        onChange={onChange}
        options={sectionsOf(filing.schema, filing.ui).map((s) => ({
          label: s.title,
          title: s.title,
          options: s.fields.map((f) => ({ value: f, label: filing.schema.properties?.[f]?.title ?? f })),
        }))}
      />
    </div>
  );
}
