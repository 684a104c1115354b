import { Checkbox, Input, Select } from "antd";
import { NumberInput } from "../../../components/NumberInput";
import type { FieldSchema } from "../../../lib/form";
import { splitWords } from "../../../lib/wordList";
import { textOf } from "./rows";

interface Props {
  id?: string;
  label: string;
  schema: FieldSchema;
  /** The names that it chooses from, in place of free text. */
  names?: string[];
  placeholder?: string;
  value: unknown;
  onChange: (value: unknown) => void;
}

/** The input for one cell of a table in a form, chosen by the cell's schema. */
export function Cell({ id, label, schema, names, placeholder, value, onChange }: Props) {
  const common = { id, "aria-label": label, placeholder };
  const options =
    (names ?? schema.enum?.map(textOf))?.map((n) => ({ value: n, label: n })) ??
    schema.oneOf?.map((o) => ({ value: textOf(o.const), label: o.title }));
  if (schema.type === "array") {
    const entered = Array.isArray(value) ? value.map(textOf) : [];
    const wordsOf = (tag: string) => (entered.includes(tag) || names?.includes(tag) ? [tag] : splitWords(tag));
    return (
      <Select
        {...common}
        mode="tags"
        open={false}
        suffixIcon={null}
        value={entered}
        onChange={(tags: string[]) => onChange(tags.length > 0 ? [...new Set(tags.flatMap(wordsOf))] : undefined)}
      />
    );
  }
  if (options) {
    return (
      <Select
        {...common}
        value={textOf(value) || undefined}
        options={options}
        allowClear
        showSearch={Boolean(names)}
        popupMatchSelectWidth={false}
        notFoundContent="暂无可选项"
        onChange={(v?: string) => onChange(v)}
      />
    );
  }
  if (schema.type === "boolean") {
    return <Checkbox {...common} checked={value === true} onChange={(e) => onChange(e.target.checked || undefined)} />;
  }
  if (schema.type === "integer") {
    return (
      <NumberInput
        {...common}
        value={typeof value === "number" ? value : null}
        onChange={(v) => onChange(v ?? undefined)}
      />
    );
  }
  return (
    <Input
      {...common}
      value={textOf(value)}
      maxLength={schema.maxLength}
      title={schema.description}
      onChange={(e) => onChange(e.target.value || undefined)}
    />
  );
}
