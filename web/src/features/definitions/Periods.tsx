// The inputs of the procedure editor for time limits: their length, their basis, and actions on running deadlines.
import { tags } from "../../lib/names";
import { Conditions, subjectsOf } from "./Conditions";
import { useEditor } from "./context";
import { Add, Fixed, FormRow, More, NumberField, Part, SelectField, TextField, Tool } from "./controls";
import { namesSource, newTest, workdays } from "./create";
import { actLabels, clockOptions, optionsOf } from "./labels";
import { moved, replaced, without } from "./order";
import type { Act, Basis, Editing, Period } from "./types";

const units = optionsOf<Period["unit"]>({ hour: "小时", workday: "个工作日", day: "日", month: "个月", year: "年" });

export function PeriodInput(props: Editing<Period> & { label: string; not?: Period["unit"][] }) {
  const { value, onChange, label, not = [] } = props;
  return (
    <>
      <NumberField
        label={label}
        value={value.n || undefined}
        locked={value.fixed}
        onChange={(n = 0) => onChange({ ...value, n })}
      />
      <SelectField
        label={`${label}单位`}
        value={value.unit}
        options={units.filter((o) => o.value === value.unit || !not.includes(o.value))}
        locked={value.fixed}
        onChange={(unit) => onChange({ ...value, unit })}
      />
      {value.fixed && <Fixed />}
    </>
  );
}

/** Edits a time limit, or several with conditions. The first one whose conditions are met applies. */
export function Periods({ value, onChange }: Editing<Period[]>) {
  const { d } = useEditor();
  const [subject] = subjectsOf(d);
  const last = value[value.length - 1];
  const fixed = value.some((p) => p.fixed);
  const add = () => {
    const more = last && subject ? [{ n: last.n, unit: last.unit, when: [newTest(d, subject.value)] }] : [];
    onChange([...value.slice(0, -1), ...more, last ?? workdays(3)]);
  };
  return (
    <>
      {value.map((p, i) => {
        const put = (next: Period) => onChange(replaced(value, i, next));
        const conditional = i < value.length - 1 || Boolean(p.when?.length);
        if (value.length === 1 && !conditional) {
          return <PeriodInput key="one" label="期限" value={p} onChange={put} />;
        }
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a period has nothing but its place
          <div key={i} className="def-blanks def-case">
            {conditional ? (
              <>
                <Conditions value={p.when} locked={p.fixed} onChange={(when) => put({ ...p, when })}>
                  <span>期限为</span>
                  <PeriodInput label={`第 ${i + 1} 种情形的期限`} value={p} onChange={put} />
                </Conditions>
                <span className="def-tools">
                  {!fixed && i > 0 && (
                    <Tool does="up" label="上移该情形" onClick={() => onChange(moved(value, i, i - 1))} />
                  )}
                  {!p.fixed && <Tool does="remove" label="删除该情形" onClick={() => onChange(without(value, i))} />}
                </span>
              </>
            ) : (
              <>
                <span>其他</span>
                <PeriodInput label="其他情形的期限" value={p} onChange={put} />
              </>
            )}
          </div>
        );
      })}
      {!fixed && (subject || !last) && <Add onClick={add}>按情形设置期限</Add>}
    </>
  );
}

export function BasisInput({ value, onChange }: { value: Basis | undefined; onChange: (basis: Basis) => void }) {
  const basis = value ?? { text: "", tag: "D" };
  return (
    <More title={namesSource(basis) ? "依据（已填）" : "依据（选填）"} used={false}>
      <FormRow lead="依据">
        <TextField
          label="依据"
          value={basis.text}
          maxLength={300}
          placeholder="法规名称及条款；法定期限必填，留空视为本区设定"
          onChange={(text) => onChange({ text, tag: basis.tag || "D" })}
        />
        <SelectField
          label="依据核实程度"
          value={basis.tag}
          options={optionsOf(tags)}
          onChange={(tag) => onChange({ ...basis, tag })}
        />
      </FormRow>
    </More>
  );
}

/** Own: there is a stage that has gone aside, whose period can be moved too. */
export function ActInput({ value, onChange, own, locked }: Editing<Act> & { own?: boolean; locked?: boolean }) {
  const { d } = useEditor();
  const ofStage = own || value.clock === "stage" ? [{ value: "stage", label: "原环节的期限" }] : [];
  return (
    <>
      <SelectField
        label="时限操作"
        value={value.do}
        options={optionsOf(actLabels)}
        locked={locked}
        onChange={(does) => onChange({ do: does, clock: value.clock, by: does === "extend" ? workdays(5) : undefined })}
      />
      <SelectField
        label="目标时限"
        value={value.clock}
        options={[...clockOptions(d), ...ofStage]}
        locked={locked}
        onChange={(clock) => onChange({ ...value, clock })}
      />
      {value.do === "extend" && (
        <PeriodInput label="延长时长" value={value.by ?? workdays(0)} onChange={(by) => onChange({ ...value, by })} />
      )}
      {value.do === "pause" && (
        <TextField
          label="暂停事由"
          placeholder="暂停事由"
          value={value.why}
          maxLength={30}
          onChange={(why) => onChange({ ...value, why })}
        />
      )}
    </>
  );
}

/** What an answer does to clocks on its way. */
export function Acts({ value, onChange, own }: Editing<Act[]> & { own: boolean }) {
  const clock = useEditor().d.clocks?.[0]?.name;
  const fresh: Act = own || !clock ? { do: "extend", clock: "stage", by: workdays(5) } : { do: "start", clock };
  return (
    <>
      {value.map((act, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: an act has nothing but its place
        <Part key={i}>
          <ActInput value={act} own={own} locked={act.by?.fixed} onChange={(a) => onChange(replaced(value, i, a))} />
          {!act.by?.fixed && <Tool does="remove" label="删除该时限操作" onClick={() => onChange(without(value, i))} />}
        </Part>
      ))}
      <Add onClick={() => onChange([...value, fresh])}>起算、暂停或延长时限</Add>
    </>
  );
}
