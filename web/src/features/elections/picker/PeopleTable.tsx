import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Button } from "antd";
import { useState } from "react";
import type { FormWidgetProps } from "../../../app/feature";
import { RequiredMark } from "../../../components/RequiredMark";
import { mostTerms, rollSearch, useChoices } from "./api";
import { Cell } from "./Cell";
import { KnownCellsNote, sourceOf } from "./KnownCells";
import { NameList } from "./NameList";
import { PersonInput } from "./PersonInput";
import { choicesOf, fitted, type Row, samePerson, slotsOf, textOf, withPerson } from "./rows";
import { describe, type Person } from "./terms";

interface Props extends FormWidgetProps {
  rows: Row[];
  /** The case whose list of voters is searched, if the user may do so. */
  roll?: string;
  /** The people come from another list, and one whom the roll identifies is not retyped. */
  fixed?: boolean;
}

/** A longer list shows only this many last rows and those with errors, until the user asks for all. */
const shortList = 60;

/** With more columns, the optional ones after these open below their row. */
const mostColumns = 5;

/** What the forms and the statistics need of a nominee. These cells are open wherever people are nominated. */
const particulars = ["party", "hukou", "born", "education"];

/** An editable table of people in a form, which shows each row's errors. */
export function PeopleTable(props: Props) {
  const { id, name, schema, rows, onChange, widgets, form, number, roll, fixed, rowErrors, findings } = props;
  const item = schema.items ?? {};
  const slots = slotsOf(item);
  const titleOf = (key: string) => item.properties?.[key]?.title ?? key;
  const others = Object.keys(item.properties ?? {}).filter((key) => !slots.some((s) => s.name === key || s.no === key));
  const columns = others.filter((key, i) => i < mostColumns || item.required?.includes(key));
  const details = others.filter((key) => !columns.includes(key));
  const folded = details.filter((key) => fixed || !particulars.includes(key));
  const [whole, setWhole] = useState(false);
  const [detailed, setDetailed] = useState(false);
  const below = details.filter((key) => detailed || !folded.includes(key));
  const recorded = useChoices(number).data?.lists ?? {};
  const [refused] = useState(() => new Set<number>()); // a row stays in view while it is corrected
  for (const i of rowErrors.keys()) {
    refused.add(i);
  }
  const shown = [...rows.entries()].filter(([i]) => whole || i >= rows.length - shortList || refused.has(i));
  const numbers = [...new Set(shown.flatMap(([, row]) => slots.map((s) => textOf(row[s.no]))))].filter(Boolean);
  const lines = useQuery({
    ...rollSearch(roll ?? "", numbers.slice(-mostTerms)),
    enabled: Boolean(roll) && numbers.length > 0,
    placeholderData: keepPreviousData,
  }).data;
  if (rows.length === 0) {
    return null;
  }

  const replace = (i: number, row: Row) => onChange(rows.map((old, at) => (at === i ? fitted(row, item) : old)));
  const personIn = (row: Row, slot: (typeof slots)[number]): Person => {
    const line = lines?.find((f) => f.term === row[slot.no])?.exact[0];
    return { name: textOf(row[slot.name]), no: textOf(row[slot.no]), group: line?.group, home: line?.home };
  };
  const cell = (row: Row, i: number, key: string) => {
    const [widget, sources] = widgets[`${name}.${key}`]?.split(":") ?? [];
    const set = (value: unknown) => replace(i, { ...row, [key]: value });
    if (widget === "roll") {
      return (
        <NameList
          id={`${id}_${i}_${key}`}
          schema={item.properties?.[key] ?? {}}
          value={row[key]}
          onChange={set}
          roll={roll}
        />
      );
    }
    const choices = widget === "among" && sources ? choicesOf(sources, form, recorded) : undefined;
    return (
      <Cell
        id={`${id}_${i}_${key}`}
        label={`第 ${i + 1} 项的${titleOf(key)}`}
        schema={item.properties?.[key] ?? {}}
        placeholder={sourceOf(findings, `${name}.${i}.${key}`)}
        names={choices?.filter((c) => !samePerson(c.values ?? { name: c.name }, row)).map((c) => c.name)}
        value={row[key]}
        onChange={set}
      />
    );
  };
  const width = slots.length + columns.length + 2;
  return (
    <>
      <p className="row">
        <span className="muted num">共 {rows.length} 项</span>
        {shown.length < rows.length && (
          <button type="button" className="link-button" onClick={() => setWhole(true)}>
            显示前 {rows.length - shown.length} 项
          </button>
        )}
        {folded.length > 0 && (
          <button type="button" className="link-button" aria-expanded={detailed} onClick={() => setDetailed(!detailed)}>
            {detailed ? "收起" : `填写${folded.map((key) => titleOf(key).replace(/（.*/, "")).join("、")}`}
          </button>
        )}
      </p>
      <KnownCellsNote name={name} findings={findings} />
      <table
        className={`picker-table${columns.length > 2 ? " picker-table-wide" : ""}`}
        aria-labelledby={`${id}-label`}
      >
        <thead>
          <tr>
            <th scope="col" className="picker-index">
              <span className="visually-hidden">序号</span>
            </th>
            {[...slots.map((s) => s.name), ...columns].map((key, i) => (
              <th key={key} scope="col" className={i < slots.length ? "picker-name" : undefined}>
                {titleOf(key)} <RequiredMark of={rows.map((_, row) => `${name}.${row}.${key}`)} />
              </th>
            ))}
            <th scope="col" className="picker-actions">
              <span className="visually-hidden">操作</span>
            </th>
          </tr>
        </thead>
        {shown.map(([i, row]) => (
          <tbody key={i} id={`${id}_${i}`} className={rowErrors.has(i) ? "picker-refused" : undefined}>
            <tr>
              <td className="picker-index muted num">{i + 1}</td>
              {slots.map((slot) => (
                <td
                  key={slot.name}
                  className="picker-name"
                  data-title={slots.length > 1 ? titleOf(slot.name) : undefined}
                >
                  {fixed && roll && row[slot.no] && !refused.has(i) ? (
                    <span className="picker-person">
                      {textOf(row[slot.name])} <span className="muted num">{describe(personIn(row, slot))}</span>
                    </span>
                  ) : (
                    <PersonInput
                      label={`第 ${i + 1} 项的${titleOf(slot.name)}`}
                      number={roll}
                      value={personIn(row, slot)}
                      onChange={(p) => replace(i, withPerson(row, slot, p, item))}
                    />
                  )}
                </td>
              ))}
              {columns.map((key) => (
                <td key={key} data-title={titleOf(key)}>
                  {cell(row, i, key)}
                </td>
              ))}
              <td className="picker-actions">
                <Button
                  type="link"
                  size="small"
                  danger
                  aria-label={`移除第 ${i + 1} 项 ${textOf(row[slots[0]?.name ?? ""])}`}
                  onClick={() => onChange(rows.filter((_, at) => at !== i))}
                >
                  移除
                </Button>
              </td>
            </tr>
            {below.length > 0 && (
              <tr>
                <td colSpan={width} className="picker-below">
                  <div className="picker-details">
                    {below.map((key) => (
                      <div key={key} data-title={titleOf(key)}>
                        {cell(row, i, key)}
                      </div>
                    ))}
                  </div>
                </td>
              </tr>
            )}
            {rowErrors.has(i) && (
              <tr>
                <td colSpan={width} className="picker-below">
                  <div role="alert" className="field-errors">
                    {rowErrors.get(i)?.map((message) => (
                      <p key={message}>{message}</p>
                    ))}
                  </div>
                </td>
              </tr>
            )}
          </tbody>
        ))}
      </table>
    </>
  );
}
