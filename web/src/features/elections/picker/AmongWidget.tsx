import { Button, Checkbox } from "antd";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { FormWidgetProps } from "../../../app/feature";
import { useChoices, useSearchable } from "./api";
import { Cell } from "./Cell";
import { PeopleTable } from "./PeopleTable";
import { type Choice, choicesOf, fitted, type Row, samePerson, textOf } from "./rows";
import "./picker.css";

type Props = FormWidgetProps & { choices: Choice[] };

/**
 * The form widget `among`, which selects one or several entries of a list that is earlier in the form or in the case.
 */
export default function AmongWidget(props: FormWidgetProps) {
  const { id, schema, value, onChange, option = "", form, number } = props;
  const recorded = useChoices(number);
  const choices = choicesOf(option, form, recorded.data?.lists ?? {});
  if (recorded.isLoading) {
    return <p className="muted">正在加载…</p>;
  }
  if (schema.type !== "array") {
    const names = choices.map((c) => c.name);
    return (
      <div className="picker-one">
        <Cell id={id} label={schema.title ?? ""} schema={schema} names={names} value={value} onChange={onChange} />
      </div>
    );
  }
  const List = schema.items?.properties ? Rows : Names;
  return (
    <div className="picker form-wide">
      <List {...props} choices={choices} />
      {recorded.error && <p className="field-errors">{errorMessage(recorded.error)}</p>}
    </div>
  );
}

function Names({ id, value, onChange, choices }: Props) {
  const chosen = Array.isArray(value) ? value.map(textOf) : [];
  const [atFirst] = useState(chosen); // an earlier entry that is no longer offered can be ticked again
  const names = [...new Set([...choices.map((c) => c.name), ...atFirst, ...chosen])];
  return (
    <div id={id} className="picker-names">
      {names.map((name) => (
        <Checkbox
          key={name}
          checked={chosen.includes(name)}
          onChange={(e) => onChange(e.target.checked ? [...chosen, name] : chosen.filter((n) => n !== name))}
        >
          {name}
        </Checkbox>
      ))}
      {names.length === 0 && <p className="muted">暂无可选项。</p>}
    </div>
  );
}

function Rows(props: Props) {
  const { id, schema, value, onChange, choices, number } = props;
  const item = schema.items ?? {};
  const rows = (Array.isArray(value) ? value : []) as Row[];
  const searchable = useSearchable(number);
  const rowOf = (c: Choice) => fitted(c.values ?? { name: c.name }, item);
  const rest = choices.filter((c) => !rows.some((row) => samePerson(row, rowOf(c))));
  const officeOf = (c: Choice) => item.properties?.office?.oneOf?.find((o) => o.const === c.values?.office)?.title;
  return (
    <>
      <PeopleTable {...props} rows={rows} roll={searchable ? number : undefined} fixed />
      <div id={id} className="picker-names">
        {rest.length > 0 && <span className="muted">可加入：</span>}
        {rest.map((c) => (
          <Button key={c.name} aria-label={`加入 ${c.name}`} onClick={() => onChange([...rows, rowOf(c)])}>
            {c.name} <span className="muted">{officeOf(c)}</span>
          </Button>
        ))}
      </div>
    </>
  );
}
