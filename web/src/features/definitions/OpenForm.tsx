import { useProcedure, useProcedures } from "../../api/procedures";
import { DayInput } from "../../components/DayInput";
import { Loaded } from "../../components/Loaded";
import { MoneyInput } from "../../components/MoneyInput";
import { useEditor } from "./context";
import { CheckField, FormRow, NumberField, Part, SelectField, TextField } from "./controls";
import { fieldOptions } from "./labels";
import { openName } from "./linked";
import type { Placed } from "./order";
import { PeriodInput } from "./Periods";
import { TextInput } from "./TextInput";
import type { Editing, Open } from "./types";
import { WhoInput } from "./WhoInput";

type Props = Editing<Open> & { at: Placed };

const hints: Record<string, string | undefined> = {
  consent: "表决业主大会议事规则、管理规约和业委会人选，也请选择本项。参加人数和同意人数可在后续文本及条件中引用。",
  election: "本事项为居民委员会换届选举。业主委员会选举请使用「业主表决」。",
};

/**
 * Edits a step that opens a child case: its procedure, and which of its fields come from this case or are constants.
 */
export function OpenForm({ value, onChange, at }: Props) {
  const { kind, d } = useEditor();
  const put = (some: Partial<Open>) => onChange({ ...value, ...some });
  return (
    <Loaded query={useProcedures()} rows={1}>
      {(cards) => (
        <>
          <FormRow lead="名称">
            <TextField
              label="步骤名称"
              value={value.title}
              placeholder={openName(value)}
              maxLength={12}
              onChange={(title) => put({ title })}
            />
          </FormRow>
          <FormRow
            lead="发起"
            hint={`${hints[value.kind] ?? ""}后续步骤可按子办件的结果设置条件。子办件发起失败或未形成结论即结束的，由发起岗位重新发起或终止。`}
          >
            <SelectField
              label="发起的事项"
              value={value.kind}
              options={cards.filter((c) => c.kind !== kind).map((c) => ({ value: c.kind, label: c.name }))}
              locked={value.fixed}
              onChange={(other) => put({ kind: other, take: undefined, set: undefined, write: undefined })}
            />
          </FormRow>
          <FormRow
            lead="发起方式"
            hint={value.who && "该岗位收到待办后补填其余字段，以本岗位名义发起并组织。已带入的内容不可修改。"}
          >
            <CheckField
              label="由指定岗位补填并发起（未勾选时以本办件发起人名义自动发起）"
              value={Boolean(value.who)}
              onChange={(is) =>
                put({ who: is ? d.above : undefined, within: is ? { n: 5, unit: "workday" } : undefined })
              }
            />
            {value.who && (
              <Part>
                <WhoInput label="发起岗位" value={value.who} onChange={(who) => put({ who })} />
              </Part>
            )}
            {value.within && (
              <Part>
                <PeriodInput label="发起期限" value={value.within} onChange={(within) => put({ within })} />
                <span>内发起</span>
              </Part>
            )}
          </FormRow>
          {cards.some((c) => c.kind === value.kind) && <Taken at={at} value={value} onChange={onChange} />}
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
  oneOf?: { const?: unknown; title?: string; deprecated?: boolean }[];
}

/** No field has this name. */
const constant = "=";
const sentence = "+";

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

function Taken({ value, onChange, at }: Props) {
  const ours = fieldOptions(useEditor().d.form);
  const give = (theirs: string, from: string | undefined, fixed: unknown, text?: string) =>
    onChange({
      ...value,
      take: put(value.take, theirs, from),
      set: put(value.set, theirs, fixed),
      write: put(value.write, theirs, text),
    });
  return (
    <Loaded query={useProcedure(value.kind)} rows={2}>
      {({ schema: { properties = {}, required = [] }, stages, ui }) => {
        const filed = Object.keys(properties).filter((name) => !stages.some((s) => s.asks?.includes(name)));
        return (
          <FormRow lead="带入字段">
            {[...new Set([...filed, ...Object.keys({ ...value.take, ...value.set, ...value.write })])].map((name) => {
              const field = properties[name] as Theirs | undefined;
              const title = field?.title ?? "已删除的字段";
              const widget = ui.widgets?.[name] ?? "";
              const first = firstConstant(field, widget);
              const fixed = value.set?.[name];
              const written = value.write?.[name];
              const isText = first === "" && !field?.format && ["", "textarea"].includes(widget);
              return (
                <Part key={name}>
                  <span>
                    子办件的「{title}」{required.includes(name) && "（必填）"}取自
                  </span>
                  <SelectField
                    label={`${title}取自`}
                    value={written !== undefined ? sentence : fixed === undefined ? value.take?.[name] : constant}
                    locked={value.fixed && fixed !== undefined}
                    options={[
                      { value: "", label: value.who ? "发起时填写" : "不带入" },
                      ...(isText ? [{ value: sentence, label: "自定义文本" }] : []),
                      ...(first === undefined ? [] : [{ value: constant, label: "固定值" }]),
                      ...ours,
                    ]}
                    onChange={(from) =>
                      from === constant
                        ? give(name, undefined, first)
                        : from === sentence
                          ? give(name, undefined, undefined, title)
                          : give(name, from || undefined, undefined)
                    }
                  />
                  {written !== undefined && (
                    <TextInput
                      label={`${title}文本内容`}
                      at={at}
                      value={written}
                      onChange={(text) => give(name, undefined, undefined, text)}
                    />
                  )}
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
  const label = `${field.title}固定值`;
  const { oneOf: choices } = field;
  if (choices) {
    const chosen = choices.find((c) => c.const === value || c.title === value);
    const offered = choices.filter((c) => !c.deprecated || c === chosen);
    return (
      <SelectField
        label={label}
        value={String(chosen?.const ?? value)}
        options={offered.map((c) => ({ value: String(c.const), label: c.title ?? String(c.const) }))}
        onChange={(code) => onChange(choices.find((c) => String(c.const) === code)?.const)}
      />
    );
  }
  if (field.type === "boolean") {
    return <CheckField label={`勾选「${field.title}」`} value={value === true} onChange={onChange} />;
  }
  if (field.type === "integer") {
    const number = typeof value === "number" ? value : undefined;
    return widget === "money" ? (
      <MoneyInput aria-label={label} value={number} keepsValue onChange={(fen) => fen !== undefined && onChange(fen)} />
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
