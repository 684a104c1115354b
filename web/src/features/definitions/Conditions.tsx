import type { ReactNode } from "react";
import { Figure } from "./Columns";
import { alternativesOf, anyOf, comparing, type Relation, relationOf } from "./comparisons";
import { useEditor } from "./context";
import { Add, MultiSelectField, NumberField, Part, SelectField, Tool } from "./controls";
import { newTest } from "./create";
import { conditionOptions, fieldOptions, optionsOf } from "./labels";
import { figuresOf } from "./linked";
import { fieldOf, placesOf, replaced, without } from "./order";
import { filer, filingPosts } from "./people";
import type { Definition, Editing, Option, Test } from "./types";

/** Lists the values that a condition can test. */
export function subjectsOf(d: Definition): Option[] {
  const answered = placesOf(d).filter((p) => p.line.ask || p.line.open);
  return [
    ...fieldOptions(d.form.filter((f) => ["choice", "choices", "yes", "number", "money"].includes(f.type))),
    ...answered.map((p) => ({
      value: p.name,
      label: p.line.ask ? `${p.line.ask.title}的答复` : p.line.open?.title || `第 ${p.no} 步发起的事项`,
    })),
    ...figuresOf(d).flatMap((f) => (f.numeric ? [{ value: f.name, label: f.title }] : [])),
    ...fieldOptions(d.form.filter((f) => f.type === "date")),
    { value: filer, label: "发起人的岗位" },
  ];
}

interface Props {
  value: Test[] | undefined;
  onChange: (tests: Test[]) => void;
  /** The text that is shown while there are no conditions. */
  always?: string;
  /** For the conditions of a form, which have no alternatives. */
  subjects?: Option[];
  /** Offers alternatives although the subjects are given. */
  alternatives?: boolean;
  locked?: boolean;
  /** What follows from them: then there must be one at least. */
  children?: ReactNode;
}

/** Edits a list of conditions that must all be true. A condition with alternatives is true if any of them is. */
export function Conditions({
  value = [],
  onChange,
  always,
  subjects,
  alternatives: either = !subjects,
  locked,
  children,
}: Props) {
  const { d } = useEditor();
  const all = subjects ?? subjectsOf(d);
  const next = all.find((o) => !value.some((t) => t.of === o.value)) ?? all[0];
  return (
    <>
      {value.length === 0 && always && <span className="muted">{always}</span>}
      {value.map((test, i) => {
        const alternatives = alternativesOf(test);
        const fixed = locked || test.fixed;
        const put = (tests: Test[]) => {
          const one = anyOf(tests);
          onChange(one ? replaced(value, i, one) : without(value, i));
        };
        const needed = children && value.length === 1 && alternatives.length === 1;
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a condition has nothing but its place
          <div key={i} className={`def-blanks ${alternatives.length > 1 ? "def-case def-either" : "def-part"}`}>
            {alternatives.map((one, n) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: nor has an alternative
              <Part key={n}>
                <span>{n > 0 ? "或" : i === 0 ? "如果" : "并且"}</span>
                <Condition
                  value={one}
                  subjects={all}
                  locked={fixed}
                  onChange={(t) => put(replaced(alternatives, n, t))}
                />
                {!fixed && !needed && (
                  <Tool does="remove" label="删除该条件" onClick={() => put(without(alternatives, n))} />
                )}
                {!fixed && either && next && n === alternatives.length - 1 && (
                  <Add onClick={() => put([...alternatives, newTest(d, next.value)])}>或</Add>
                )}
              </Part>
            ))}
          </div>
        );
      })}
      {children}
      {!locked && next && <Add onClick={() => onChange([...value, newTest(d, next.value)])}>添加条件</Add>}
    </>
  );
}

type Gap = NonNullable<Test["before"]>;

/** The option for the day of filing; no field has this name. */
const filing = "@filed";

type One = Editing<Test> & { locked?: boolean };

function Condition({ value: t, onChange, subjects, locked }: One & { subjects: Option[] }) {
  const { d, posts } = useEditor();
  const type = figuresOf(d).some((f) => f.name === t.of) ? "number" : fieldOf(d, t.of)?.type;
  const holds = (words: Record<"holds" | "fails", string>) => (
    <SelectField
      label="判断方式"
      value={t.not ? "fails" : "holds"}
      options={optionsOf(words)}
      locked={locked}
      onChange={(how) => onChange({ ...t, not: how === "fails", is: type === "yes" ? ["yes"] : t.is })}
    />
  );
  return (
    <>
      <SelectField
        label="判断对象"
        value={t.of}
        options={subjects}
        locked={locked}
        onChange={(of) => onChange(newTest(d, of))}
      />
      {type === "number" || type === "money" ? (
        <Comparison value={t} onChange={onChange} locked={locked} />
      ) : type === "date" ? (
        <DateComparison value={t} onChange={onChange} locked={locked} />
      ) : type === "yes" ? (
        holds({ holds: "已勾选", fails: "未勾选" })
      ) : (
        <>
          {holds(type === "choices" ? { holds: "包含", fails: "不含" } : { holds: "是", fails: "不是" })}
          <MultiSelectField
            label="匹配任一选项"
            value={t.is}
            options={t.of === filer ? filingPosts(d, posts) : conditionOptions(d, t.of)}
            locked={locked}
            onChange={(is) => onChange({ of: t.of, not: t.not, is })}
          />
        </>
      )}
    </>
  );
}

/** A number against a figure, or against a share of an earlier field. */
function Comparison({ value: t, onChange, locked }: One) {
  const { d } = useEditor();
  const at = d.form.findIndex((f) => f.name === t.of);
  const type = d.form[at]?.type;
  const figures = figuresOf(d);
  const bounds = figures.find((f) => f.name === t.of)?.bounds;
  const wholes = bounds
    ? figures.filter((f) => bounds.includes(f.name)).map((f) => ({ value: f.name, label: f.title }))
    : fieldOptions(d.form.slice(0, at).filter((f) => f.type === type && f.places === d.form[at]?.places));
  const { share } = t;
  const plain = { of: t.of, not: t.not };
  const ways = optionsOf<Relation>({ reaches: "达到", misses: "低于", exceeds: "超过", stays: "不超过（含）" });
  const relation = relationOf(t);
  const figure = t.more_than ?? t.at_least;
  const against = (n: number | undefined) => onChange(comparing({ ...plain, at_least: n }, relation));
  return (
    <>
      <SelectField
        label="比较方式"
        value={relation}
        options={ways}
        locked={locked}
        onChange={(how) => onChange(comparing(t, how))}
      />
      {(share || wholes.length > 0) && (
        <SelectField
          label="比较对象"
          value={share?.of}
          options={[{ value: "", label: "固定值" }, ...wholes]}
          locked={locked}
          onChange={(of) =>
            of
              ? onChange(comparing({ ...plain, share: { num: 1, den: 2, strict: false, ...share, of } }, relation))
              : against(1)
          }
        />
      )}
      {share ? (
        <span className="def-fraction">
          <span>的</span>
          <NumberField
            label="分子"
            value={share.num || undefined}
            locked={locked}
            onChange={(num = 0) => onChange({ ...t, share: { ...share, num } })}
          />
          <span>/</span>
          <NumberField
            label="分母"
            value={share.den || undefined}
            locked={locked}
            onChange={(den = 0) => onChange({ ...t, share: { ...share, den } })}
          />
        </span>
      ) : (
        <Figure
          field={d.form[at]}
          label={type === "money" ? "金额" : "数值"}
          value={figure}
          locked={locked}
          onChange={against}
        />
      )}
    </>
  );
}

/** A date against the day of filing or another date: 出生日期 早于 发起当天 满 80 年. */
function DateComparison({ value: t, onChange, locked }: One) {
  const { d } = useEditor();
  const others = fieldOptions(d.form.filter((f) => f.type === "date" && f.name !== t.of));
  const side = t.after ? "after" : "before";
  const gap: Gap = t[side] ?? { n: 0, unit: "day" };
  const put = (next: Gap, on = side) => onChange({ of: t.of, not: t.not, [on]: next });
  return (
    <>
      <SelectField
        label="日期先后"
        value={side}
        options={optionsOf({ before: "早于", after: "晚于" })}
        locked={locked}
        onChange={(on) => put(gap, on)}
      />
      <SelectField
        label="比较日期"
        value={gap.of || filing}
        options={[{ value: filing, label: "发起当天" }, ...others]}
        locked={locked}
        onChange={(of) => put({ ...gap, of: of === filing ? undefined : of })}
      />
      <SelectField
        label="间隔判断方式"
        value={t.not ? "fails" : "holds"}
        options={optionsOf({ holds: "满", fails: "不满" })}
        locked={locked}
        onChange={(how) => onChange({ ...t, not: how === "fails" })}
      />
      <NumberField
        label="间隔时长"
        value={gap.n || undefined}
        locked={locked}
        onChange={(n = 0) => put({ ...gap, n })}
      />
      <SelectField
        label="间隔时长单位"
        value={gap.unit}
        options={optionsOf<Gap["unit"]>({ day: "日", month: "个月", year: "年" })}
        locked={locked}
        onChange={(unit) => put({ ...gap, unit })}
      />
    </>
  );
}
