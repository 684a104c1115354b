import { Button } from "antd";
import { units } from "../../lib/names";
import { useEditor } from "./context";
import { CheckField, FormRow, SelectField, TextField } from "./controls";
import { addClock } from "./create";
import { Item } from "./Item";
import { moved, replaced } from "./order";
import { BasisInput, Periods } from "./Periods";
import { removeClock } from "./references";
import type { Clock, Editing } from "./types";
import { WhoInput } from "./WhoInput";

/** Edits a procedure's clocks, which are deadlines that span several stages. */
export function ClockList() {
  const { d, edit, open, readOnly } = useEditor();
  const clocks = d.clocks ?? [];
  const put = (next: Clock[]) => edit((old) => ({ ...old, clocks: next }));
  const add = () => {
    const [next, name] = addClock(d);
    edit(() => next);
    open(name, true);
  };
  return (
    <div className="stack">
      <p className="muted">
        各环节的期限单独设置。如需限定多个环节的总用时，请添加时限；时限默认自第一步起算，可在「办理步骤」中调整。
      </p>
      <ol className="def-items">
        {clocks.map((k, i) => {
          const fixed = k.within.some((p) => p.fixed);
          return (
            <li key={k.name}>
              <Item
                name={k.name}
                no={String(i + 1)}
                title={k.title}
                words={
                  <>
                    <b>{k.title}</b>：{k.within.map((p) => `${p.n} ${units[p.unit]}`).join("或 ")}
                  </>
                }
                details={[k.basis.text]}
                fixed={fixed}
                up={i > 0 ? () => put(moved(clocks, i, i - 1)) : undefined}
                down={i < clocks.length - 1 ? () => put(moved(clocks, i, i + 1)) : undefined}
                remove={fixed ? undefined : (old) => removeClock(old, k.name)}
              >
                <ClockForm value={k} onChange={(next) => put(replaced(clocks, i, next))} />
              </Item>
            </li>
          );
        })}
      </ol>
      {!readOnly && (
        <Button className="def-switch" onClick={add}>
          添加时限
        </Button>
      )}
    </div>
  );
}

function ClockForm({ value: k, onChange }: Editing<Clock>) {
  const put = (some: Partial<Clock>) => onChange({ ...k, ...some });
  const { late } = k;
  const { d } = useEditor();
  const dates = d.form.filter((f) => f.type === "date").map((f) => ({ value: f.name, label: f.title }));
  const supervision = { who: { role: "supervision", at: "district" }, why: `督办：已超过${k.title}` };
  return (
    <>
      <FormRow lead="名称">
        <TextField label="时限名称" value={k.title} maxLength={20} onChange={(title) => put({ title })} />
      </FormRow>
      <FormRow lead="时长">
        <Periods value={k.within} onChange={(within) => put({ within })} />
      </FormRow>
      <FormRow lead="起算日期" hint="选择日期字段后，时限自所填日期起算；该日期更正后，期限相应调整。">
        <SelectField
          label="起算日期"
          value={k.from}
          options={[{ value: "", label: "到达起算步骤时" }, ...dates]}
          onChange={(from) => put({ from: from || undefined })}
        />
      </FormRow>
      <FormRow lead="截止日期" hint="如热线要求的办结日期。所填日期早于上述期限的，以该日期为准。该字段不由居民填写。">
        <SelectField
          label="截止日期"
          value={k.until}
          options={[{ value: "", label: "不另行设置" }, ...dates]}
          onChange={(until) => put({ until: until || undefined })}
        />
      </FormRow>
      <BasisInput value={k.basis} onChange={(basis) => put({ basis })} />
      <FormRow lead="超期督办">
        <CheckField label="告知" value={Boolean(late)} onChange={(is) => put({ late: is ? supervision : undefined })} />
        {late && (
          <>
            <WhoInput label="超期告知" value={late.who} onChange={(who) => put({ late: { ...late, who } })} />
            <TextField
              label="督办说明"
              value={late.why}
              maxLength={200}
              onChange={(why) => put({ late: { ...late, why } })}
            />
          </>
        )}
      </FormRow>
      <FormRow lead="超期失效" hint="填写说明后，办件超期即结束并显示该说明；留空则继续办理。">
        <TextField label="失效说明" value={k.lapses} maxLength={200} onChange={(lapses) => put({ lapses })} />
      </FormRow>
    </>
  );
}
