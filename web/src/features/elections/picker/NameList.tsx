import { Tag } from "antd";
import type { FormWidgetProps } from "../../../app/feature";
import { RollSearch } from "./RollSearch";
import { textOf } from "./rows";
import { listedName } from "./terms";

interface Props extends Pick<FormWidgetProps, "id" | "schema" | "value" | "onChange"> {
  /** The case whose roll is searched, if the user may. */
  roll?: string;
}

/** A form input for a list of names, which are picked from the list of voters (the roll). */
export function NameList({ id, schema, value, onChange, roll }: Props) {
  const names = Array.isArray(value) ? value.map(textOf) : [];
  return (
    <>
      <RollSearch
        id={id}
        title={schema.title ?? ""}
        number={roll}
        addsOnLeave
        has={(p) => names.includes(listedName(p))}
        onAdd={(rows) => onChange([...new Set([...names, ...rows.flat().map(listedName)])])}
      />
      <ul className="picker-names" aria-label={`已加入的${schema.title}`}>
        {[...new Set(names)].map((name) => (
          <li key={name}>
            <Tag>
              {name}{" "}
              <button
                type="button"
                aria-label={`移除 ${name}`}
                onClick={() => onChange(names.filter((n) => n !== name))}
              >
                ×
              </button>
            </Tag>
          </li>
        ))}
        {names.length > 0 && <li className="muted num">共 {names.length} 人</li>}
      </ul>
    </>
  );
}
