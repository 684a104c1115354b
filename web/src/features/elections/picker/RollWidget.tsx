import { useState } from "react";
import type { FormWidgetProps } from "../../../app/feature";
import { useSearchable } from "./api";
import { Cell } from "./Cell";
import { NameList } from "./NameList";
import { PeopleTable } from "./PeopleTable";
import { PersonInput } from "./PersonInput";
import { RollSearch } from "./RollSearch";
import { fitted, type Row, samePerson, slotsOf, withPerson } from "./rows";
import type { Person } from "./terms";
import "./picker.css";

type Props = FormWidgetProps & { roll?: string };

/** The widget `roll`: a list of people who are picked from the case's voters' roll, or typed where there is none. */
export default function RollWidget(props: FormWidgetProps) {
  const searchable = useSearchable(props.number);
  if (searchable === undefined) {
    return <p className="muted">正在加载…</p>;
  }
  const List = props.schema.items?.properties ? Rows : NameList;
  return (
    <div className="picker form-wide">
      <List {...props} roll={searchable ? props.number : undefined} />
    </div>
  );
}

function Rows(props: Props) {
  const { id, schema, value, onChange, roll } = props;
  const item = schema.items ?? {};
  const rows = (Array.isArray(value) ? value : []) as Row[];
  const slots = slotsOf(item);
  const [first, second] = slots;
  const titleOf = (key: string) => item.properties?.[key]?.title ?? key;
  // What every new row begins with: the required choices that the roll cannot know, and the second person.
  const shared = (item.required ?? []).filter((key) => item.properties?.[key]?.oneOf && key !== "sex");
  const [batch, setBatch] = useState<Row>({});
  const [partner, setPartner] = useState<Person>({ name: "" });
  const rowOf = (people: Person[]) =>
    slots.reduce((row, slot, i) => withPerson(row, slot, people[i] ?? partner, item), fitted(batch, item));
  // Somebody may have two duties, but gives one proxy and stands for one office: the check says so at the row.
  const has = (p: Person) =>
    rows.some(
      (row) =>
        first &&
        samePerson({ name: row[first.name], no: row[first.no] }, p) &&
        shared.every((key) => batch[key] === undefined || batch[key] === row[key]),
    );
  return (
    <>
      <RollSearch
        id={id}
        title={first && second ? titleOf(first.name) : (schema.title ?? "")}
        number={roll}
        pair={first && second && [titleOf(first.name), titleOf(second.name)]}
        has={has}
        onAdd={(added) => {
          onChange([...rows, ...added.map(rowOf)]);
          setPartner({ name: "" });
        }}
      >
        <div className="picker-details">
          {shared.map((key) => (
            <div key={key} data-title={titleOf(key)}>
              <Cell
                label={titleOf(key)}
                schema={item.properties?.[key] ?? {}}
                value={batch[key]}
                onChange={(v) => setBatch({ ...batch, [key]: v })}
              />
            </div>
          ))}
          {second && (
            <div data-title={titleOf(second.name)}>
              <PersonInput label={titleOf(second.name)} number={roll} value={partner} onChange={setPartner} />
            </div>
          )}
        </div>
      </RollSearch>
      <PeopleTable {...props} rows={rows} />
    </>
  );
}
