import { type ReactNode, useEffect, useState } from "react";
import { type Community, type Computed, compute, type Field, type FormOf } from "./api";
import { FieldBox, Group } from "./FieldBox";
import type { Filled, Problems, Values } from "./form";
import { Option } from "./Option";
import { PaperBox } from "./PaperBox";
import type { Files } from "./papers";
import { RowsBox } from "./RowsBox";
import { listOf, rowsOf, type Typed } from "./values";

interface Props {
  of: FormOf;
  filled: Filled;
  typed: Values;
  problems: Problems;
  communities?: Community[];
  /** Fields that are not shown, because they cannot be changed. */
  fixed?: string[];
  files: Files;
  busy: boolean;
  onBusy: (busy: boolean) => void;
  onFiles: (added: Files, removed?: string) => void;
  /** `changed` names the field, or the cell of a table. */
  onChange: (name: string, value: Typed, changed: string) => void;
  chosenNote?: (field: Field) => ReactNode;
}

/** The fields that a form asks for, of every type. */
export function Fields({
  of,
  filled,
  typed,
  problems,
  communities,
  fixed,
  chosenNote,
  onChange,
  onFiles,
  ...papers
}: Props) {
  const computed = useComputed(of, filled);
  const box = (field: Field) => {
    const { name } = field;
    const [value, problem] = [typed[name], problems[name]];
    const put = (next: Typed, changed = name) => onChange(name, next, changed);
    if (field.computed) {
      const result = computed?.find((c) => c.field === name);
      return (
        <Group key={name} field={{ ...field, optional: false }} problem={result ? result.problem : problem}>
          <p className="r-state" role="status">
            {result?.value ? <strong>{result.value}</strong> : "根据上方内容自动计算，无需填写。"}
          </p>
        </Group>
      );
    }
    switch (field.type) {
      case "rows":
        return <RowsBox key={name} field={field} rows={rowsOf(value)} problems={problems} onChange={put} />;
      case "file":
        return (
          <PaperBox
            key={name}
            {...papers}
            field={field}
            names={filled.listed[name] ?? []}
            problem={problem}
            onChange={(names, added, removed) => {
              onFiles(added, removed);
              put(names);
            }}
          />
        );
      case "choices":
        return <ChoicesBox key={name} field={field} chosen={listOf(value)} problem={problem} onChange={put} />;
      default:
        return (
          <FieldBox
            key={name}
            field={field}
            value={Array.isArray(value) ? undefined : value}
            problem={problem}
            communities={communities}
            chosenNote={chosenNote?.(field)}
            onChange={put}
          />
        );
    }
  };
  return <>{filled.asked.filter((f) => !fixed?.includes(f.name)).map(box)}</>;
}

/** What the server computes of the form, a moment after he stops typing. Without an answer, the filing still computes it. */
function useComputed({ kind, code }: FormOf, filled: Filled): Computed[] | undefined {
  const form = filled.asked.some((f) => f.computed) ? JSON.stringify(filled.values) : "";
  const [last, setLast] = useState<Computed[]>();
  useEffect(() => {
    let current = form !== "";
    const show = (values?: Computed[]) => current && setLast(values);
    const timer = setTimeout(() => current && compute({ kind, code, form }).then(show, () => show()), 500);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [kind, code, form]);
  return last;
}

interface ChoicesProps {
  field: Field;
  chosen: string[];
  problem?: string;
  onChange: (chosen: string[]) => void;
}

function ChoicesBox({ field, chosen, problem, onChange }: ChoicesProps) {
  return (
    <Group field={field} problem={problem}>
      <p className="r-quiet">{field.most ? `最多选 ${field.most} 项。` : "可多选。"}</p>
      {field.choices?.map(({ title }) => (
        <Option
          key={title}
          type="checkbox"
          name={field.name}
          checked={chosen.includes(title)}
          onChange={(on) => onChange(on ? [...chosen, title] : chosen.filter((t) => t !== title))}
        >
          {title}
        </Option>
      ))}
    </Group>
  );
}
