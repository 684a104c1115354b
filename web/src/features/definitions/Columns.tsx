import { useState } from "react";
import { DecimalInput } from "../../components/DecimalInput";
import { MoneyInput } from "../../components/MoneyInput";
import { useEditor } from "./context";
import { Add, BlurTextField, CheckField, FormRow, NumberField, Part, SelectField, TextField, Tool } from "./controls";
import { newColumn, unused, withType } from "./create";
import { withPlaces } from "./decimals";
import { fieldTypes } from "./labels";
import { moved, replaced, without } from "./order";
import type { Editing, Field } from "./types";

const invoiceParts: { value: NonNullable<Field["invoice"]> | "none"; label: string }[] = [
  { value: "none", label: "不作发票查重" },
  { value: "number", label: "按发票号码查重" },
  { value: "code", label: "按发票代码查重" },
];

// The limits of internal/procedure/flow/limits.go.
const columnTypes = ["text", "id", "account", "phone", "choice", "yes", "number", "money", "date"] as const;
const maxColumns = 12;

const placeOptions = ["整数", "1 位小数", "2 位小数", "3 位小数", "4 位小数"].map((label, n) => ({
  value: String(n),
  label,
}));

interface MeasureProps {
  field: Field;
  /** Begins the names of the controls. */
  of?: string;
  locked?: boolean;
  onPlaces: (places: number) => void;
  onUnit: (unit: string | undefined) => void;
}

/** The decimal places and the unit of a number. */
export function Measure({ field, of = "", locked, onPlaces, onUnit }: MeasureProps) {
  return (
    <>
      <SelectField
        label={`${of}小数位数`}
        value={String(field.places ?? 0)}
        options={placeOptions}
        locked={locked}
        onChange={(places) => onPlaces(Number(places))}
      />
      <BlurTextField
        label={`${of}计量单位`}
        placeholder="单位，如：平方米"
        value={field.unit}
        maxLength={10}
        locked={locked}
        onChange={(unit) => onUnit(unit || undefined)}
      />
    </>
  );
}

interface FigureProps extends Editing<number | undefined> {
  field: Field | undefined;
  label: string;
  placeholder?: string;
  locked?: boolean;
}

/** A figure that is compared with a field, typed as the field is. */
export function Figure({ field, label, locked, ...input }: FigureProps) {
  const shared = { "aria-label": label, disabled: locked || undefined, ...input };
  if (field?.type === "money") {
    return <MoneyInput {...shared} keepsValue />;
  }
  return field?.places || field?.unit ? (
    <DecimalInput {...shared} places={field.places} unit={field.unit} keepsValue />
  ) : (
    <NumberField label={label} locked={locked} {...input} />
  );
}

/** Edits the columns of a form field that is a table. */
export function Columns({ value: columns, onChange }: Editing<Field[]>) {
  const { d } = useEditor();
  const [limited, setLimited] = useState(columns.some((c) => c.least || c.most));
  const titles = columns.map((c) => c.title);
  return (
    <FormRow lead="表格列" hint="填表人逐行添加，金额列显示合计。含身份证号码或电话的表格整体保密。">
      {columns.map((c, i) => {
        const of = `第 ${i + 1} 列`;
        const put = (next: Field) => onChange(replaced(columns, i, next));
        return (
          <div key={c.name} className="def-blanks def-case">
            <Part>
              <TextField
                label={`${of}名称`}
                value={c.title}
                maxLength={30}
                onChange={(title) => put({ ...c, title })}
              />
              <SelectField
                label={`${of}类型`}
                value={c.type}
                options={columnTypes.map((value) => ({ value, label: fieldTypes[value] }))}
                onChange={(type: Field["type"]) => put(withType(c, type))}
              />
              {c.type !== "yes" && (
                <CheckField label="选填" value={c.optional} onChange={(optional) => put({ ...c, optional })} />
              )}
              {(c.type === "text" || c.unique) && (
                <CheckField label="各行不得重复" value={c.unique} onChange={(unique) => put({ ...c, unique })} />
              )}
              {(c.type === "text" || c.invoice) && (
                <SelectField
                  label={`${of}发票查重`}
                  value={c.invoice ?? "none"}
                  options={invoiceParts}
                  onChange={(part: Field["invoice"] | "none") =>
                    put({ ...c, invoice: part === "none" ? undefined : part })
                  }
                />
              )}
              <CheckField
                label="不在文书中打印"
                value={c.unprinted}
                onChange={(unprinted) => put({ ...c, unprinted })}
              />
              {c.type === "date" && (
                <CheckField
                  label="不晚于填写当天"
                  value={Boolean(c.happened)}
                  onChange={(is) => put({ ...c, happened: is ? "by_today" : undefined })}
                />
              )}
              <Tool
                does="up"
                label={`${of}上移`}
                onClick={i > 0 ? () => onChange(moved(columns, i, i - 1)) : undefined}
              />
              <Tool
                does="remove"
                label={`删除${of}`}
                onClick={columns.length > 1 ? () => onChange(without(columns, i)) : undefined}
              />
            </Part>
            {c.type === "number" && (
              <Part>
                <Measure
                  field={c}
                  of={`${of}的`}
                  onPlaces={(places) => put(withPlaces(c, places))}
                  onUnit={(unit) => put({ ...c, unit })}
                />
              </Part>
            )}
            {c.type === "choice" && (
              <Part>
                <span>选项（以顿号分隔）</span>
                <BlurTextField
                  label={`${of}选项`}
                  value={c.choices?.map((o) => o.title).join("、")}
                  maxLength={2000}
                  onChange={(text) => put({ ...c, choices: choicesIn(text) })}
                />
              </Part>
            )}
            {limited && (c.type === "number" || c.type === "money") && (
              <Part>
                <span>下限</span>
                <Figure
                  field={c}
                  label={`${of}下限`}
                  placeholder="0"
                  value={c.least}
                  onChange={(least) => put({ ...c, least })}
                />
                <span>上限</span>
                <Figure
                  field={c}
                  label={`${of}上限`}
                  placeholder="不限"
                  value={c.most}
                  onChange={(most) => put({ ...c, most })}
                />
              </Part>
            )}
          </div>
        );
      })}
      {columns.length < maxColumns && (
        <Add typing onClick={() => onChange([...columns, newColumn(d, unused("新增列", titles))])}>
          添加列
        </Add>
      )}
      {!limited && columns.some((c) => c.type === "number" || c.type === "money") && (
        <Add onClick={() => setLimited(true)}>设置数字和金额的上下限</Add>
      )}
    </FormRow>
  );
}

function choicesIn(text: string) {
  const titles = text.split(/[、，,；;]/).flatMap((title) => title.trim() || []);
  return [...new Set(titles)].map((title) => ({ title }));
}
