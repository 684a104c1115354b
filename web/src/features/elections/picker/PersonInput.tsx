import { AutoComplete, Input } from "antd";
import { useState } from "react";
import { useDebounced } from "../../../lib/useDebounced";
import { useRollSearch } from "./api";
import { describe, keyOf, type Person } from "./terms";

interface Props {
  label: string;
  /** The case whose roll is searched. Without one, the name and the number are typed. */
  number?: string;
  value: Person;
  onChange: (p: Person) => void;
}

/** The input for one person, whose name is typed or picked, with its number, from the list of voters (the roll). */
export function PersonInput({ label, number, value, onChange }: Props) {
  const [focused, setFocused] = useState(false);
  const term = useDebounced(value.name.trim(), 250);
  const [found] = useRollSearch(focused ? number : undefined, term ? [term] : []).data ?? [];
  if (!number) {
    return (
      <span className="picker-typed">
        <Input
          aria-label={label}
          value={value.name}
          maxLength={30}
          onChange={(e) => onChange({ name: e.target.value, no: value.no })}
        />
        <Input
          aria-label={`${label}的名单编号`}
          placeholder="编号"
          title="仅在名单中有同名人员时填写"
          value={value.no}
          maxLength={10}
          onChange={(e) => onChange({ name: value.name, no: e.target.value })}
        />
      </span>
    );
  }
  // Matches of an earlier text would let Enter choose the wrong person.
  const matches = found?.term === value.name.trim() ? [...found.exact, ...found.similar].slice(0, 30) : [];
  return (
    <span className="picker-person">
      <AutoComplete
        aria-label={label}
        value={value.name}
        maxLength={30}
        placeholder="姓名或编号"
        popupMatchSelectWidth={280}
        defaultActiveFirstOption={!value.no && found?.exact.length === 1}
        options={matches.map((p) => ({ value: `#${keyOf(p)}`, label: `${p.name} ${describe(p)}` }))}
        onFocus={() => setFocused(true)}
        onBlur={() => setFocused(false)}
        onChange={(text: string) => onChange(matches.find((p) => `#${keyOf(p)}` === text) ?? { name: text })}
      />
      {value.no && <span className="muted num">{describe({ ...value, sex: undefined })}</span>}
    </span>
  );
}
