// Stands in for launch/FormFields on the task page (vite.task.config.ts): a few simple fields as native controls, without the form library.
import { Checkbox, Input, Radio } from "antd";
import { type ComponentProps, useState } from "react";
import { DecimalInput } from "../../components/DecimalInput";
import { MoneyInput } from "../../components/MoneyInput";
import { decimalProps, moneyProps } from "../../components/unreadNumber";
import { ComputedField } from "../../features/launch/ComputedField";
import type { FormFields as ConsoleFields } from "../../features/launch/FormFields";
import { type FieldSchema, isEmpty } from "../../lib/form";
import InConsole from "./InConsole";
import { type ShortField, shortFieldsOf } from "./shortForm";

/** The fields that a task asks for, if they make a short form. Any other form opens in the console, with what was typed. */
export function FormFields({
  procedure,
  form,
  onChange,
  findings,
  required,
  refused,
  showAll,
}: ComponentProps<typeof ConsoleFields>) {
  const { schema, ui } = procedure;
  const fields = shortFieldsOf(schema, ui, form);
  const [first] = useState(form);
  if (!fields) {
    return <InConsole />;
  }
  return fields.map((field) => {
    const { name, schema: own } = field;
    const id = `f_${name}`;
    const found = findings.filter((f) => f.field === name);
    const changed = showAll || (form[name] !== first[name] && !isEmpty(form[name]));
    const errors = [
      ...found.filter((f) => f.level === "block" && (changed || f.stops)),
      ...refused.filter((r) => r.path === `form.${name}`),
    ].map((problem) => problem.message);
    if (field.kind === "computed") {
      const how = ui.computed?.[name] ?? "";
      return <ComputedField key={name} id={id} label={own.title ?? ""} how={how} findings={found} errors={errors} />;
    }
    return (
      <fieldset key={name} className="short-field">
        <legend id={`${id}-label`} className={field.kind === "boolean" ? "visually-hidden" : "field-label"}>
          {own.title}
          {required?.includes(name) && <span className="must">必填</span>}
        </legend>
        <Control field={field} id={id} value={form[name]} onChange={(value) => onChange({ ...form, [name]: value })} />
        {own.description && <p className="muted">{own.description}</p>}
        {errors.length > 0 && (
          <p className="field-errors" role="alert">
            {[...new Set(errors)].join(" ")}
          </p>
        )}
      </fieldset>
    );
  });
}

interface ControlProps {
  field: ShortField;
  id: string;
  value: unknown;
  onChange: (value: unknown) => void;
}

const optionsOf = (schema?: FieldSchema) => (schema?.oneOf ?? []).map((o) => ({ value: o.const, label: o.title }));

function Control({ field: { kind, schema }, id, value, onChange }: ControlProps) {
  const named = { id, "aria-labelledby": `${id}-label` };
  const text = {
    ...named,
    value: String(value ?? ""),
    maxLength: schema.maxLength,
    onChange: (e: { target: { value: string } }) => onChange(e.target.value || undefined),
  };
  switch (kind) {
    case "textarea":
      return <Input.TextArea {...text} autoSize={{ minRows: 3 }} />;
    case "date":
      return <Input {...text} type="date" />;
    case "money":
      return <MoneyInput {...named} {...moneyProps({ value, onChange })} />;
    case "number":
      return <DecimalInput {...named} {...decimalProps({ value, onChange }, schema)} />;
    case "boolean":
      return (
        <Checkbox checked={value === true} onChange={(e) => onChange(e.target.checked)}>
          {schema.title}
        </Checkbox>
      );
    case "one":
      return (
        <Radio.Group
          {...named}
          value={value}
          options={optionsOf(schema) as never}
          onChange={(e) => onChange(e.target.value)}
        />
      );
    case "many": {
      const chosen: unknown[] = Array.isArray(value) ? value : [];
      return optionsOf(schema.items).map((option) => (
        <Checkbox
          key={String(option.value)}
          checked={chosen.includes(option.value)}
          onChange={(e) =>
            onChange(e.target.checked ? [...chosen, option.value] : chosen.filter((c) => c !== option.value))
          }
        >
          {option.label}
        </Checkbox>
      ));
    }
    default:
      return <Input {...text} />;
  }
}
