import { AutoComplete, Button, Checkbox, Select } from "antd";
import { ChoiceField } from "../../components/ChoiceField";
import { Field } from "../../components/Field";
import { InputField } from "../../components/InputField";
import { NumberInput } from "../../components/NumberInput";
import type { Editing, Indicator, Source, Way } from "./api";
import { isShare, ofRegister } from "./format";

const ways: { value: Way; label: string }[] = [
  { value: "cases", label: "办结件数" },
  { value: "timely", label: "按期办理率" },
  { value: "answers", label: "某类答复的占比（如满意率）" },
  { value: "rows", label: "台账记录数" },
  { value: "states", label: "某一状态的台账记录占比" },
];

interface Props {
  of: Indicator;
  choices: Editing;
  onChange: (next: Indicator) => void;
  /** Without: it is the last one of its system. */
  onRemove?: () => void;
}

/** One indicator: what it is called, where it is counted, and what it is worth. */
export function IndicatorFields({ of: i, choices, onChange, onRemove }: Props) {
  const { way } = i.source;
  const share = isShare(way);
  const setSource = (source: Source) => onChange({ ...i, source });
  // A number of cases makes no sense as a percentage, nor the other way round.
  const setWay = (next: Way) =>
    onChange({ ...i, source: { ...i.source, way: next }, target: isShare(next) === share ? i.target : share ? 1 : 90 });
  const whole = (key: "target" | "weight", max: number, unit?: string) => (id: string) => (
    <NumberInput
      id={id}
      min={1}
      max={max}
      unit={unit}
      value={i[key] || null}
      onChange={(n) => onChange({ ...i, [key]: n ?? 0 })}
    />
  );
  const Of = ofRegister(way) ? RegisterFields : ProcedureFields;
  return (
    <fieldset className="indicator-fields" aria-label={i.title || "新增指标"}>
      <div className="indicator-what">
        <InputField label="指标名称" maxLength={30} value={i.title} onChange={(title) => onChange({ ...i, title })} />
        <ChoiceField label="来源" value={way} options={ways} onChange={setWay} />
        <Of of={i.source} choices={choices} onChange={setSource} />
      </div>
      <div className="indicator-worth">
        <Field label={`目标（${share ? "%" : way === "cases" ? "件/年" : "条"}）`}>
          {share ? whole("target", 100, "%") : whole("target", 100_000)}
        </Field>
        <Field label="分值">{whole("weight", 100)}</Field>
        <Button type="text" danger disabled={!onRemove} onClick={onRemove} aria-label={`删除指标 ${i.title}`}>
          删除
        </Button>
        {!share && (
          <Checkbox checked={i.each} onChange={(e) => onChange({ ...i, each: e.target.checked })}>
            目标为每个社区应达到的数量
          </Checkbox>
        )}
      </div>
    </fieldset>
  );
}

interface SourceProps {
  of: Source;
  choices: Editing;
  onChange: (next: Source) => void;
}

function ProcedureFields({ of: s, choices, onChange }: SourceProps) {
  const chosen = choices.procedures.find((p) => p.kind === s.kind);
  const absent = Boolean(s.kind) && !chosen;
  const kinds = choices.procedures.map((p) => ({ value: p.kind, label: p.name }));
  const stages = chosen?.stages ?? [];
  const later = absent ? "事项发布后可修改" : undefined;
  const answers = (key: "answers" | "except") => (id: string) => (
    <Select
      id={id}
      mode="multiple"
      disabled={!chosen || !s.stage}
      placeholder={later}
      value={chosen && s[key]}
      options={stages.find((o) => o.name === s.stage)?.options.map((o) => ({ value: o.answer, label: o.label }))}
      popupMatchSelectWidth={260}
      onChange={(list: string[]) => onChange({ ...s, [key]: list })}
    />
  );
  return (
    <>
      <ChoiceField
        label="事项"
        value={s.kind}
        options={absent ? [{ value: s.kind, label: `${s.name ?? s.kind}（未发布）` }, ...kinds] : kinds}
        showSearch={{ optionFilterProp: "label" }}
        popupMatchSelectWidth={260}
        onChange={(kind) => onChange({ way: s.way, kind })}
      />
      {s.way === "answers" && (
        <>
          <ChoiceField
            label="环节"
            disabled={!chosen}
            placeholder={later}
            value={chosen && s.stage}
            options={stages.map((o) => ({ value: o.name, label: o.title }))}
            notFoundContent="该事项暂无可统计答复的环节"
            onChange={(stage) => onChange({ ...s, stage, answers: undefined, except: undefined })}
          />
          <Field label="计入的答复">{answers("answers")}</Field>
          <Field label="不计入总数的答复">{answers("except")}</Field>
        </>
      )}
    </>
  );
}

/** A register and its states are known once a case has written into it. Until then they are typed. */
function RegisterFields({ of: s, choices, onChange }: SourceProps) {
  const states = choices.registers.find((r) => r.title === s.register)?.states ?? [];
  return (
    <>
      <Field label="台账">
        {(id) => (
          <AutoComplete
            id={id}
            value={s.register}
            maxLength={100}
            options={choices.registers.map((r) => ({ value: r.title }))}
            onChange={(register: string) => onChange({ ...s, register })}
          />
        )}
      </Field>
      <Field label="状态">
        {(id) => (
          <AutoComplete
            id={id}
            value={s.state}
            maxLength={100}
            placeholder={s.way === "rows" ? "不限" : undefined}
            options={states.map((value) => ({ value }))}
            onChange={(state: string) => onChange({ ...s, state })}
          />
        )}
      </Field>
    </>
  );
}
