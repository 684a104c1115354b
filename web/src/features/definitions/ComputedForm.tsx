import { Figure } from "./Columns";
import { Conditions, subjectsOf } from "./Conditions";
import {
  type Computed,
  fieldsBefore,
  type Method,
  methodOf,
  methodsFor,
  methodWords,
  operands,
  withComputed,
  withMethod,
} from "./computed";
import { useEditor } from "./context";
import { Add, FormRow, MultiSelectField, Part, SelectField, Tool } from "./controls";
import { newTest } from "./create";
import { fieldOptions, optionsOf } from "./labels";
import { fieldOf, moved, replaced, without } from "./order";
import { PeriodInput } from "./Periods";
import type { Editing, Field } from "./types";

// The limit of internal/procedure/flow/checker/computed.go.
const maxBands = 12;

const cappable: Method[] = ["sum", "difference", "product", "quotient"];

const hints: Record<Method, string> = {
  column: "未填写的单元格按 0 计算。",
  count: "例如按家庭成员的行数计算家庭人数。",
  days: "含起止当日及休息日。",
  sum: "未填写的字段按 0 计算。",
  difference: "差为负数时按 0 计算。",
  product: "尾数舍去，不进位。",
  quotient: "尾数舍去，不进位。除数为 0 时无法计算。",
  bands: "自上而下匹配，适用首个符合条件的档次。",
  age: "计算至发起当日，生日当日即满周岁。如有最低受理年龄，请在下方「限制、条件和保密设置」中填写「下限」。",
  cases:
    "统计全区本事项在办及已通过的办件，不含本办件及已撤回、未通过、不予受理的办件，结果不向居民显示。如需拦截重复申请，请在办理步骤中添加条件：本字段达到 1。",
  after: "按自然日计算，遇节假日不顺延。",
};

/** Edits whether a form field is typed in or computed, and how. It is hidden for types that cannot be computed. */
export function ComputedForm({ value: f, onChange, locked }: Editing<Field> & { locked: boolean }) {
  const { d } = useEditor();
  const methods = methodsFor(f);
  const method = f.computed && methodOf(f.computed);
  if (methods.length === 0 && !method) {
    return null;
  }
  const lacking = method && method !== "bands" && operands(d, f, method, 0).length === 0;
  const secret = !f.only?.length && f.computed?.of?.some((name) => fieldOf(d, name)?.only?.length);
  const hint = method && [
    lacking ? "暂无可引用的字段，请先添加，并置于本字段之前。" : hints[method],
    secret ? "所引用的字段为保密字段，但计算结果不会自动保密。" : "",
  ];
  return (
    <FormRow lead="取值方式" hint={hint?.join("")}>
      <SelectField<Method | "">
        label="取值方式"
        value={method}
        options={[
          { value: "", label: "手工填写" },
          ...methods.map((value) => ({ value, label: `自动计算：${methodWords[value]}` })),
        ]}
        locked={locked}
        onChange={(next) => onChange(withMethod(d, f, next))}
      />
      {f.computed && (
        <Sources field={f} value={f.computed} onChange={(computed) => onChange(withComputed(d, f, computed))} />
      )}
      {f.computed && method && cappable.includes(method) && (
        <Part>
          <span>封顶值</span>
          <Figure
            field={f}
            label="封顶数值"
            placeholder="不封顶"
            value={f.computed.at_most}
            onChange={(most) =>
              onChange({ ...f, computed: f.computed && { ...f.computed, at_most: most || undefined } })
            }
          />
        </Part>
      )}
    </FormRow>
  );
}

type Props = Editing<Computed> & { field: Field };

/** The sentence of a method, with a blank for each thing that it reads. */
function Sources({ field, value: c, onChange }: Props) {
  const { d } = useEditor();
  const method = methodOf(c);
  const [first = "", ...others] = c.of ?? [];
  const options = (position: number) =>
    fieldOptions(operands(d, field, method, position, position > 0 ? fieldOf(d, first) : undefined));
  const columnsOf = (rows: string) => fieldOf(d, rows)?.columns?.filter((o) => o.type === field.type) ?? [];
  const source = (label: string) => (
    <SelectField
      label={label}
      value={first}
      options={options(0)}
      onChange={(name) =>
        onChange({
          ...c,
          of: [name, ...others.filter((o) => o !== name)],
          column: method === "column" ? columnsOf(name)[0]?.name : undefined,
        })
      }
    />
  );
  const period = (label: string) =>
    c.period && (
      <PeriodInput
        label={label}
        not={["hour", "workday"]}
        value={c.period}
        onChange={(next) => onChange({ ...c, period: next })}
      />
    );
  switch (method) {
    case "bands":
      return <Bands field={field} value={c} onChange={onChange} />;
    case "sum":
      return (
        <Part>
          <MultiSelectField
            label="求和字段"
            value={c.of}
            options={options(0)}
            onChange={(of) => onChange({ ...c, of })}
          />
        </Part>
      );
    case "column":
      return (
        <Part>
          {source("求和表格")}
          <span>中各行的</span>
          <SelectField
            label="求和列"
            value={c.column}
            options={fieldOptions(columnsOf(first))}
            onChange={(column) => onChange({ ...c, column })}
          />
        </Part>
      );
    case "count":
      return (
        <Part>
          {source("计数表格")}
          <span>{fieldOf(d, first)?.type === "choices" ? "的已选项数" : "的行数"}</span>
        </Part>
      );
    case "age":
      return (
        <Part>
          <span>按</span>
          {source("计算周岁的依据字段")}
        </Part>
      );
    case "after":
      return (
        <Part>
          {source("起始日期")}
          <span>之后满</span>
          {period("间隔时长")}
        </Part>
      );
    case "cases":
      return (
        <>
          <Part>
            <span>同一</span>
            {source("用于识别人员的身份证号码")}
            <SelectField
              label="统计期间"
              value={c.same_year ? "year" : c.period ? "period" : "ever"}
              options={optionsOf({ year: "同一自然年度内发起", period: "指定期间内发起", ever: "不限发起时间" })}
              onChange={(span) =>
                onChange({
                  ...c,
                  same_year: span === "year" || undefined,
                  period: span === "period" ? { n: 1, unit: "year" } : undefined,
                })
              }
            />
            {period("统计时长")}
          </Part>
          {first && (others.length > 0 || options(1).length > 0) && (
            <Part>
              <span>其他匹配字段</span>
              <MultiSelectField
                label="须一致的单选字段"
                placeholder="无"
                value={others}
                options={options(1)}
                onChange={(same) => onChange({ ...c, of: [first, ...same] })}
              />
            </Part>
          )}
        </>
      );
    default:
      return (
        <Part>
          {source("算式的第一个字段")}
          <span>{{ difference: "减", product: "乘以", quotient: "除以", days: "到" }[method]}</span>
          <SelectField
            label="算式的第二个字段"
            value={others[0]}
            options={options(1)}
            onChange={(name) => onChange({ ...c, of: [first, name] })}
          />
        </Part>
      );
  }
}

/** Figures by conditions. The last band may have none, and then takes all other cases. */
function Bands({ field, value: c, onChange }: Props) {
  const { d } = useEditor();
  const bands = c.bands ?? [];
  const earlier = fieldsBefore(d, field).map((o) => o.name);
  const subjects = subjectsOf(d).filter((o) => earlier.includes(o.value));
  const put = (next: typeof bands) => onChange({ ...c, bands: next });
  const conditional = bands.filter((b) => b.when?.length).length;
  const subject =
    bands[conditional - 1]?.when?.[0]?.of ??
    subjects.filter((o) => fieldOf(d, o.value)?.computed).pop()?.value ??
    subjects[0]?.value;
  return (
    <>
      {bands.map((b, i) => {
        const figure = (
          <Figure
            field={field}
            label={`第 ${i + 1} 档数值`}
            placeholder="0"
            value={b.value || undefined}
            onChange={(value = 0) => put(replaced(bands, i, { ...b, value }))}
          />
        );
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a band has nothing but its place
          <div key={i} className="def-blanks def-case">
            {b.when?.length ? (
              <Conditions
                alternatives
                subjects={subjects}
                value={b.when}
                onChange={(when) => put(replaced(bands, i, { ...b, when }))}
              >
                <span>取值为</span>
                {figure}
              </Conditions>
            ) : (
              <>
                <span>{bands.length > 1 ? "其他情形为" : "固定为"}</span>
                {figure}
              </>
            )}
            <span className="def-tools">
              {i > 0 && i < conditional && (
                <Tool does="up" label="上移该档" onClick={() => put(moved(bands, i, i - 1))} />
              )}
              {bands.length > 1 && <Tool does="remove" label="删除该档" onClick={() => put(without(bands, i))} />}
            </span>
          </div>
        );
      })}
      {subject && bands.length < maxBands && (
        <Add
          onClick={() =>
            put([
              ...bands.slice(0, conditional),
              { when: [newTest(d, subject)], value: 0 },
              ...bands.slice(conditional),
            ])
          }
        >
          添加档次
        </Add>
      )}
      {conditional === bands.length && bands.length < maxBands && (
        <Add onClick={() => put([...bands, { value: 0 }])}>其他情形</Add>
      )}
    </>
  );
}
