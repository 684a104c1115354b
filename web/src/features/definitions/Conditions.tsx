import type { ReactNode } from "react";
import { MoneyInput } from "../../components/MoneyInput";
import { useEditor } from "./context";
import { Add, MultiSelectField, NumberField, Part, SelectField, Tool } from "./controls";
import { newTest } from "./create";
import { conditionOptions, fieldOptions, optionsOf } from "./labels";
import { fieldOf, placesOf, replaced, without } from "./order";
import type { Definition, Editing, Option, Test } from "./types";

/** What a condition can look at. */
export function subjectsOf(d: Definition): Option[] {
  const answered = placesOf(d).filter((p) => p.line.ask || p.line.open);
  return [
    ...fieldOptions(d.form.filter((f) => ["choice", "yes", "number", "money"].includes(f.type))),
    ...answered.map((p) => ({
      value: p.name,
      label: p.line.ask ? `${p.line.ask.title}的答复` : `第 ${p.no} 步发起的事项`,
    })),
  ];
}

interface Props {
  value: Test[] | undefined;
  onChange: (tests: Test[]) => void;
  /** What holds while there is none. */
  always?: string;
  subjects?: Option[];
  locked?: boolean;
  /** What follows from them: then there must be one at least. */
  children?: ReactNode;
}

/** Conditions that must all hold. */
export function Conditions({ value = [], onChange, always, subjects, locked, children }: Props) {
  const { d } = useEditor();
  const all = subjects ?? subjectsOf(d);
  const next = all.find((o) => !value.some((t) => t.of === o.value)) ?? all[0];
  return (
    <>
      {value.length === 0 && always && <span className="muted">{always}</span>}
      {value.map((test, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a condition has nothing but its place
        <Part key={i}>
          <span>{i === 0 ? "如果" : "并且"}</span>
          <Condition
            value={test}
            subjects={all}
            locked={locked || test.fixed}
            onChange={(t) => onChange(replaced(value, i, t))}
          />
          {!locked && !test.fixed && !(children && value.length === 1) && (
            <Tool does="remove" label="去掉这个条件" onClick={() => onChange(without(value, i))} />
          )}
        </Part>
      ))}
      {children}
      {!locked && next && <Add onClick={() => onChange([...value, newTest(d, next.value)])}>加条件</Add>}
    </>
  );
}

type One = Editing<Test> & { locked?: boolean };

function Condition({ value: t, onChange, subjects, locked }: One & { subjects: Option[] }) {
  const { d } = useEditor();
  const type = fieldOf(d, t.of)?.type;
  const holds = (words: Record<"holds" | "fails", string>) => (
    <SelectField
      label="是或不是"
      value={t.not ? "fails" : "holds"}
      options={optionsOf(words)}
      locked={locked}
      onChange={(how) => onChange({ ...t, not: how === "fails", is: type === "yes" ? ["yes"] : t.is })}
    />
  );
  return (
    <>
      <SelectField
        label="条件看什么"
        value={t.of}
        options={subjects}
        locked={locked}
        onChange={(of) => onChange(newTest(d, of))}
      />
      {type === "number" || type === "money" ? (
        <Comparison value={t} onChange={onChange} locked={locked} />
      ) : type === "yes" ? (
        holds({ holds: "勾了", fails: "没有勾" })
      ) : (
        <>
          {holds({ holds: "是", fails: "不是" })}
          <MultiSelectField
            label="其中之一"
            value={t.is}
            options={conditionOptions(d, t.of)}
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
  const wholes = fieldOptions(d.form.slice(0, at).filter((f) => f.type === type));
  const { share } = t;
  const plain = { of: t.of, not: t.not };
  const ways = optionsOf({ reaches: "达到", misses: "不到", exceeds: "超过", stays: "没有超过" });
  const atLeast = (n = 0) => onChange({ ...plain, at_least: n });
  return (
    <>
      <SelectField
        label="怎样比"
        value={share?.strict ? (t.not ? "stays" : "exceeds") : t.not ? "misses" : "reaches"}
        options={share ? ways : ways.slice(0, 2)}
        locked={locked}
        onChange={(how) =>
          onChange({
            ...t,
            not: how === "misses" || how === "stays",
            share: share && { ...share, strict: how === "exceeds" || how === "stays" },
          })
        }
      />
      {(share || wholes.length > 0) && (
        <SelectField
          label="和什么比"
          value={share?.of}
          options={[{ value: "", label: "一个数" }, ...wholes]}
          locked={locked}
          onChange={(of) =>
            of ? onChange({ ...plain, share: { num: 1, den: 2, strict: false, ...share, of } }) : atLeast(1)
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
      ) : type === "money" ? (
        <MoneyInput
          aria-label="金额"
          value={t.at_least}
          disabled={locked || undefined}
          onChange={(fen) => onChange({ ...plain, at_least: fen })}
        />
      ) : (
        <NumberField label="数目" value={t.at_least} locked={locked} onChange={(n) => onChange({ ...plain, at_least: n })} />
      )}
    </>
  );
}
