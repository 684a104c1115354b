import { DayInput } from "../../components/DayInput";
import { Loaded } from "../../components/Loaded";
import { MoneyInput } from "../../components/MoneyInput";
import { useProcedure, useProcedures } from "../launch/api";
import { useEditor } from "./context";
import { CheckField, FormRow, NumberField, Part, SelectField, TextField } from "./controls";
import { fieldOptions } from "./labels";
import type { Editing, Open } from "./types";

/** A linked case: which procedure, and which of its fields are filled in from ours or with a constant. */
export function OpenForm({ value, onChange }: Editing<Open>) {
  const { kind } = useEditor();
  return (
    <Loaded query={useProcedures()} rows={1}>
      {(cards) => (
        <>
          <FormRow
            lead="发起"
            hint="以本件发起人的名义发起。后面的步骤可以按它的结果加条件。没有发起成，或者没有结论就结束的，交申请单位重新发起或者终止。"
          >
            <SelectField
              label="发起哪个事项"
              value={value.kind}
              options={cards.filter((c) => c.kind !== kind).map((c) => ({ value: c.kind, label: c.name }))}
              onChange={(other) => onChange({ kind: other })}
            />
          </FormRow>
          {cards.some((c) => c.kind === value.kind) && <Taken value={value} onChange={onChange} />}
        </>
      )}
    </Loaded>
  );
}

/** What the editor needs of a field of the other form. */
interface Theirs {
  title?: string;
  type?: unknown;
  format?: string;
  maxLength?: number;
  oneOf?: { const?: unknown; title?: string }[];
}

/** No field has this name. */
const constant = "=";

/** The constant that a field begins with; undefined: it cannot have one. */
function firstConstant(field: Theirs | undefined, widget: string): unknown {
  if (widget.startsWith("unit")) {
    return undefined;
  }
  const blank: Record<string, unknown> = { string: "", integer: 0, boolean: true };
  return field?.oneOf?.[0]?.const ?? blank[String(field?.type)];
}

function put<T>(all: Record<string, T> | undefined, name: string, value: T | undefined) {
  const entries = Object.entries({ ...all, [name]: value }).filter((e): e is [string, T] => e[1] !== undefined);
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

function Taken({ value, onChange }: Editing<Open>) {
  const ours = fieldOptions(useEditor().d.form);
  const give = (theirs: string, from: string | undefined, fixed: unknown) =>
    onChange({ ...value, take: put(value.take, theirs, from), set: put(value.set, theirs, fixed) });
  return (
    <Loaded query={useProcedure(value.kind)} rows={2}>
      {({ schema: { properties = {}, required = [] }, stages, ui }) => {
        const filed = Object.keys(properties).filter((name) => !stages.some((s) => s.asks?.includes(name)));
        return (
          <FormRow lead="带过去">
            {[...new Set([...filed, ...Object.keys({ ...value.take, ...value.set })])].map((name) => {
              const field = properties[name] as Theirs | undefined;
              const title = field?.title ?? "已经没有的栏目";
              const widget = ui.widgets?.[name] ?? "";
              const first = firstConstant(field, widget);
              const fixed = value.set?.[name];
              return (
                <Part key={name}>
                  <span>
                    它的「{title}」{required.includes(name) && "（必填）"}取自
                  </span>
                  <SelectField
                    label={`${title}取自`}
                    value={fixed === undefined ? value.take?.[name] : constant}
                    options={[
                      { value: "", label: "不带" },
                      ...(first === undefined ? [] : [{ value: constant, label: "固定值" }]),
                      ...ours,
                    ]}
                    onChange={(from) =>
                      from === constant ? give(name, undefined, first) : give(name, from || undefined, undefined)
                    }
                  />
                  {field && fixed !== undefined && (
                    <Constant field={field} widget={widget} value={fixed} onChange={(v) => give(name, undefined, v)} />
                  )}
                </Part>
              );
            })}
          </FormRow>
        );
      }}
    </Loaded>
  );
}

function Constant({ field, widget, value, onChange }: { field: Theirs; widget: string } & Editing<unknown>) {
  const label = `${field.title}的固定值`;
  const { oneOf: choices } = field;
  if (choices) {
    const chosen = choices.find((c) => c.const === value || c.title === value);
    return (
      <SelectField
        label={label}
        value={String(chosen?.const ?? value)}
        options={choices.map((c) => ({ value: String(c.const), label: c.title ?? String(c.const) }))}
        onChange={(code) => onChange(choices.find((c) => String(c.const) === code)?.const)}
      />
    );
  }
  if (field.type === "boolean") {
    return <CheckField label={`勾上「${field.title}」`} value={value === true} onChange={onChange} />;
  }
  if (field.type === "integer") {
    const number = typeof value === "number" ? value : undefined;
    return widget === "money" ? (
      <MoneyInput aria-label={label} value={number} onChange={(fen) => fen !== undefined && onChange(fen)} />
    ) : (
      <NumberField label={label} value={number} onChange={(n) => onChange(n ?? 0)} />
    );
  }
  return field.format === "date" || widget === "date" ? (
    <DayInput label={label} value={String(value)} onChange={onChange} />
  ) : (
    <TextField label={label} maxLength={field.maxLength ?? 200} value={String(value)} onChange={onChange} />
  );
}
