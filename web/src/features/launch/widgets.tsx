import type { RegistryWidgetsType, RJSFSchema, WidgetProps } from "@rjsf/utils";
import { Checkbox, DatePicker, Input, Radio, Select } from "antd";
import dayjs from "dayjs";
import { useContext, useMemo, useRef, useState } from "react";
import type { FormData, Unit } from "../../api/types";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { DecimalInput } from "../../components/DecimalInput";
import { MoneyInput } from "../../components/MoneyInput";
import { RequiredPaths } from "../../components/RequiredMark";
import { UnitsSelect } from "../../components/UnitsSelect";
import { decimalProps, moneyProps } from "../../components/unreadNumber";
import { useDayCells } from "../../components/useDayCells";
import { useUnitName } from "../../components/useUnitName";
import { useUnits } from "../../components/useUnits";
import { dayFormats, parseDay, shortDay } from "../../lib/dates";
import { type FieldSchema, fittingChoices } from "../../lib/form";
import { districtUnits, mayAssignWork, ownUnits, unitGroups } from "../../lib/units";
import { splitAllWords, splitKeywords, splitOrganisations, textOfWords } from "../../lib/wordList";
import { NameInput } from "../registers/NameInput";
import type { FormFieldsContext } from "./context";
import { PaperWidget } from "./PaperWidget";

type Props = WidgetProps<FormData, RJSFSchema>;

function describedBy(id: string, invalid: boolean): string {
  return invalid ? `${id}__error ${id}__description` : `${id}__description`;
}

function common({ id, rawErrors, disabled, readonly }: Props) {
  const invalid = Boolean(rawErrors?.length);
  return {
    id,
    disabled: disabled || readonly,
    status: invalid ? ("warning" as const) : undefined,
    "aria-invalid": invalid,
    "aria-describedby": describedBy(id, invalid),
  };
}

function textProps(props: Props) {
  const { id, value, onChange, onBlur, schema } = props;
  return {
    ...common(props),
    value: value ?? "",
    maxLength: schema.maxLength,
    onChange: (e: { target: { value: string } }) => onChange(e.target.value || undefined),
    onBlur: () => onBlur(id, value),
  };
}

function TextWidget(props: Props) {
  return props.schema.type === "integer" ? <DecimalWidget {...props} /> : <Input {...textProps(props)} />;
}

function TextareaWidget(props: Props) {
  return <Input.TextArea {...textProps(props)} autoSize={{ minRows: 3, maxRows: 14 }} />;
}

/** A few choices, or some short ones, are shown whole and take one tap; others are in a list. */
function SelectWidget(props: Props) {
  const { id, value, onChange, onBlur, options } = props;
  const required = useContext(RequiredPaths);
  const { form, procedure } = props.registry.formContext as FormFieldsContext;
  const isInRow = id !== `f_${props.name}`;
  const fitting = isInRow ? undefined : fittingChoices(props.name, form, procedure.ui);
  // A choice that is deprecated or does not fit is shown only in a form that already has it.
  const offered = (options.enumOptions ?? []).filter(
    (o) => o.value === value || (!o.schema?.deprecated && (fitting?.includes(o.value) ?? true)),
  );
  const choices = offered.map((o) => ({ value: o.value, label: o.label }));
  if (props.multiple) {
    return (
      <Checkbox.Group
        aria-labelledby={`${id}-label`}
        disabled={props.disabled || props.readonly}
        value={value}
        options={choices}
        onChange={(chosen) => {
          onChange(chosen);
          onBlur(id, value); // one too many is said at once
        }}
      />
    );
  }
  const areShort = !isInRow && choices.every((choice) => choice.label.length <= 6);
  if (choices.length <= (areShort ? 10 : 4)) {
    const isRequired = required.some((path) => id === `f_${path.replaceAll(".", "_")}`);
    const isOptional = !isRequired && !("default" in props.schema); // also one that withoutDefaults has emptied
    const canClear = isOptional && value !== undefined && !common(props).disabled;
    return (
      <>
        <Radio.Group
          id={id}
          aria-labelledby={`${id}-label`}
          disabled={props.disabled || props.readonly}
          value={value}
          options={choices}
          onChange={(e) => onChange(e.target.value)}
          onBlur={() => onBlur(id, value)}
        />
        {canClear && (
          <button type="button" className="link-button" onClick={() => onChange(undefined)}>
            取消选择
          </button>
        )}
      </>
    );
  }
  return (
    <Select
      {...common(props)}
      aria-labelledby={`${id}-label`}
      value={value}
      options={choices}
      allowClear
      showSearch={{ optionFilterProp: "label" }}
      onChange={(v) => onChange(v)}
      onBlur={() => onBlur(id, value)}
      style={{ width: "100%" }}
    />
  );
}

function CheckboxWidget({ id, value, onChange, label, schema, disabled, readonly }: Props) {
  return (
    <Checkbox
      id={id}
      checked={value === true}
      disabled={disabled || readonly}
      onChange={(e) => onChange(e.target.checked)}
    >
      {schema.title ?? label}
    </Checkbox>
  );
}

/**
 * Civil days, shown with their weekday. The first possible one is offered; an earlier one can only be typed, and is told why not.
 * Text that is no day replaces the value, so that the server refuses the form and the former day is not sent.
 */
function DateWidget(props: Props) {
  const { id, value, onChange, onBlur, registry } = props;
  const today = useToday();
  const cells = useDayCells();
  const [typing, setTyping] = useState(false);
  const typed = useRef("");
  // The picker discards what is being typed whenever it gets another object.
  const day = useMemo(() => (typeof value === "string" && parseDay(value) ? dayjs(value) : null), [value]);
  const commit = (picked: unknown) => {
    const next = typed.current ? (parseDay(typed.current) ?? typed.current) : picked;
    if (next !== value) {
      onChange(next);
    }
  };
  const context = registry.formContext as FormFieldsContext;
  const earliest = context.earliest[id];
  const startsRange = Object.values(context.procedure.ui.follows ?? {}).some((first) => id === `f_${first}`);
  const nearDays = startsRange && !earliest && !common(props).disabled ? ["今天", "明天"] : [];
  return (
    <div
      className="row"
      onInputCapture={(e) => {
        typed.current = e.target instanceof HTMLInputElement ? e.target.value.trim() : "";
      }}
      onFocusCapture={() => {
        typed.current = "";
      }}
      onMouseDownCapture={(e) => {
        if (!(e.target instanceof HTMLInputElement)) {
          typed.current = ""; // a day is picked, or the field cleared
        }
      }}
    >
      <DatePicker
        previewValue={false}
        {...common(props)}
        value={day}
        defaultPickerValue={day ?? dayjs(earliest ?? today)}
        disabledDate={(d) => !typing && earliest !== undefined && d.isBefore(earliest, "day")}
        cellRender={cells}
        format={dayFormats}
        placeholder="年-月-日"
        showNow={false}
        onKeyDown={() => setTyping(true)}
        onMouseDown={() => setTyping(false)}
        onChange={(d) => commit(d ? d.format("YYYY-MM-DD") : undefined)}
        onBlur={() => {
          commit(value);
          onBlur(id, value);
        }}
        style={{ width: 200 }}
      />
      {nearDays.map((label, ahead) => (
        <button
          key={label}
          type="button"
          className="link-button"
          onClick={() => onChange(dayjs(today).add(ahead, "day").format("YYYY-MM-DD"))}
        >
          {label}
        </button>
      ))}
      {value && !day && (
        <p className="field-errors">
          「{String(value)}」不是有效日期，格式如 {today}
        </p>
      )}
      {earliest && earliest !== value && (
        <button type="button" className="link-button" onClick={() => onChange(earliest)}>
          最早 {shortDay(earliest)}
        </button>
      )}
    </div>
  );
}

function numberField({ id, value, onChange, onBlur }: Props) {
  return { value, onChange, onBlur: () => onBlur(id, value) };
}

function MoneyWidget(props: Props) {
  return <MoneyInput {...common(props)} {...moneyProps(numberField(props))} />;
}

function DecimalWidget(props: Props) {
  return <DecimalInput {...common(props)} {...decimalProps(numberField(props), props.schema as FieldSchema)} />;
}

/**
 * The units of one level that a field offers. Communities are those of the posts that may file the form; a field that takes any
 * community of the district offers the others on request. The level "assigner" stands for those who hand work down.
 */
function useOffered({ name, options, registry }: Props) {
  const { procedure, number, offered } = registry.formContext as FormFieldsContext;
  const { posts } = useMe();
  const all = useUnits().data ?? [];
  const [widened, setWidened] = useState(false);
  const filing = posts.filter((p) => p.role === procedure.initiator || procedure.also?.includes(p.role));
  const hasLevel = (u: Unit) => !options.level || u.level === options.level;
  const fits = (u: Unit) => !u.disabled && (options.level === "assigner" ? mayAssignWork(u, all, posts) : hasLevel(u));
  const isOffered = (u: Unit) => offered?.[name]?.includes(u.code) ?? true;
  const near = districtUnits(all, posts).filter((u) => fits(u) && isOffered(u));
  const moved = Boolean(number) && procedure.ui.movable === name;
  const own =
    options.level === "community" && !moved ? ownUnits(all, filing.length > 0 ? filing : posts).filter(fits) : near;
  const more = procedure.ui.anywhere?.includes(name) && own.length < near.length && (
    <Checkbox checked={widened} onChange={(e) => setWidened(e.target.checked)}>
      显示全区社区
    </Checkbox>
  );
  return { all, offered: widened ? near : own, more };
}

function UnitWidget(props: Props) {
  const { id, value, onChange, onBlur } = props;
  const { all, offered, more } = useOffered(props);
  const unitName = useUnitName();
  return (
    <div className="units">
      <Select
        {...common(props)}
        value={value}
        loading={all.length === 0}
        allowClear
        showSearch={{ optionFilterProp: "label" }}
        placeholder="输入名称查找"
        notFoundContent="暂无可选的单位"
        labelRender={({ value: code }) => unitName(String(code))}
        style={{ width: "100%" }}
        options={unitGroups(offered, all).map(({ label, options }) => ({ label, title: label, options }))}
        onChange={(v?: string) => onChange(v)}
        onBlur={() => onBlur(id, value)}
      />
      {more}
    </div>
  );
}

/** Several units at once. */
function UnitsWidget(props: Props) {
  const { id, value, onChange, onBlur } = props;
  const { offered, more } = useOffered(props);
  return (
    <UnitsSelect
      {...common(props)}
      aria-labelledby={`${id}-label`}
      offered={offered}
      more={more}
      value={(Array.isArray(value) ? value : []) as string[]}
      onChange={(v) => onChange(v)}
      onBlur={() => onBlur(id, value as never)}
    />
  );
}

/** The parsers of words:keywords and words:organisations. Other words are names of people. */
const wordParsers: Record<string, typeof splitAllWords> = {
  keywords: splitKeywords,
  organisations: splitOrganisations,
};

/** Short words, as many as one likes, in one text with 、 between them, so that each can be edited in its place. */
function WordsWidget(props: Props) {
  const { id, value, onChange, onBlur } = props;
  const [typed, setTyped] = useState("");
  const split = wordParsers[String(props.options.level)] ?? splitAllWords;
  return (
    <Input.TextArea
      {...common(props)}
      aria-labelledby={`${id}-label`}
      autoSize={{ minRows: 1, maxRows: 8 }}
      value={textOfWords((Array.isArray(value) ? value : []) as string[], typed, split)}
      placeholder="多项以顿号分隔"
      onChange={(e) => {
        setTyped(e.target.value);
        onChange(split(e.target.value));
      }}
      onBlur={() => {
        setTyped("");
        onBlur(id, value as never);
      }}
    />
  );
}

/** register:驻区单位. What follows the colon comes as the level, as with units. */
function RegisterWidget(props: Props) {
  const { id, value, onChange, onBlur, options, schema } = props;
  return (
    <NameInput
      {...common(props)}
      register={String(options.level)}
      value={value ?? ""}
      maxLength={schema.maxLength}
      onChange={(name) => onChange(name || undefined)}
      onBlur={() => onBlur(id, value)}
    />
  );
}

export const widgets = {
  TextWidget,
  TextareaWidget,
  SelectWidget,
  RadioWidget: SelectWidget,
  CheckboxWidget,
  UpDownWidget: DecimalWidget,
  DateWidget,
  textarea: TextareaWidget,
  date: DateWidget,
  money: MoneyWidget,
  decimal: DecimalWidget,
  id: TextWidget,
  account: TextWidget,
  file: PaperWidget,
  unit: UnitWidget,
  units: UnitsWidget,
  words: WordsWidget,
  register: RegisterWidget,
} as unknown as RegistryWidgetsType<FormData, RJSFSchema>;
