import type {
  ArrayFieldItemTemplateProps,
  ArrayFieldTemplateProps,
  FieldTemplateProps,
  ObjectFieldTemplateProps,
  RJSFSchema,
} from "@rjsf/utils";
import { Button } from "antd";
import { type ReactNode, useState } from "react";
import type { FormData } from "../../api/types";
import { useMe } from "../../app/session";
import { PublicFieldMark } from "../../components/PublicMark";
import { RequiredMark } from "../../components/RequiredMark";
import { useUnitName } from "../../components/useUnitName";
import { type FieldSchema, isCheckboxGroup, isSetTable, lineOf, totalsOf } from "../../lib/form";
import { formatYuan } from "../../lib/money";
import { arrangeSections, isFilledIn } from "./arrange";
import { ComputedField } from "./ComputedField";
import type { FormFieldsContext } from "./context";
import { Referral } from "./Referral";

/** One field: label, control, what is wrong, and the help beside it. */
export function FieldTemplate(props: FieldTemplateProps<FormData, RJSFSchema>) {
  const { id, label, schema, children, rawErrors, rawDescription, hidden, displayLabel } = props;
  if (hidden) {
    return <div hidden>{children}</div>;
  }
  if (id === "f") {
    return <>{children}</>;
  }
  const { stops, procedure, referrals, findings, only } = props.registry.formContext as FormFieldsContext;
  // A control says itself why it cannot read its text.
  const isUnread = (message: string) => findings.some((f) => f.code === "input.unread" && f.message === message);
  const errors = [...new Set(rawErrors)].filter((message) => !isUnread(message));
  const how = Object.entries(procedure.ui.computed ?? {}).find(([field]) => id === `f_${field}`)?.[1];
  if (how !== undefined) {
    const own = findings.filter((f) => id === `f_${f.field}`);
    return <ComputedField id={id} label={label} how={how} help={rawDescription} findings={own} errors={errors} />;
  }
  const publicMark = props.fieldPathId.path.length === 1 && <PublicFieldMark schema={schema as FieldSchema} />;
  if (procedure.ui.widgets?.[id.slice("f_".length)]?.endsWith(":frameless")) {
    return (
      <>
        {children}
        {publicMark}
      </>
    );
  }
  const nested = id.split("_").length > 2 && schema.type === "boolean";
  if (nested) {
    return <div className="check-field">{children}</div>;
  }
  const single = schema.type === "boolean";
  const group = schema.type === "object" || schema.type === "array" || Boolean(schema.oneOf);
  // The items of a list, and the object inside of one, bring their own frame.
  if (/_\d+(_item)?$/.test(id) && schema.type === "object") {
    return <>{children}</>;
  }
  const path = props.fieldPathId.path.join(".");
  const Label = group ? "p" : "label";
  return (
    <Frame group={group} labelledBy={`${id}-label`}>
      <div className="form-control">
        {(displayLabel || group) && !single && (
          <Label
            className={id === `f_${only}` ? "visually-hidden" : "field-label"}
            id={`${id}-label`}
            {...(group ? {} : { htmlFor: id })}
          >
            {label}
            <RequiredMark of={path} />
          </Label>
        )}
        {children}
        {single && <RequiredMark of={path} />}
        {publicMark}
        {errors.length > 0 && (
          <div role="alert">
            <ul className="field-errors" id={`${id}__error`}>
              {errors.map((e) => (
                <li key={e} className={stops.includes(e) ? "field-stop" : undefined}>
                  {e}
                </li>
              ))}
            </ul>
          </div>
        )}
        <Referral finding={referrals.find((f) => id === `f_${f.field}`)} />
      </div>
      {rawDescription && (
        <p className="form-help" id={`${id}__description`}>
          {rawDescription}
        </p>
      )}
    </Frame>
  );
}

/** A choice or a group of boxes is named as a group; a single control is named by its own label. */
function Frame({ group, labelledBy, children }: { group: boolean; labelledBy: string; children: ReactNode }) {
  return group ? (
    <fieldset className="form-field" aria-labelledby={labelledBy}>
      {children}
    </fieldset>
  ) : (
    <div className="form-field">{children}</div>
  );
}

/** The root in sections, as the procedure orders them; a nested object as a small grid. */
export function ObjectTemplate(props: ObjectFieldTemplateProps<FormData, RJSFSchema>) {
  const { properties, registry } = props;
  const context = registry.formContext as FormFieldsContext;
  const [table, row, cell] = props.fieldPathId.path;
  if (isSetTable(String(table)) && row !== undefined && cell === undefined) {
    return (
      <SetRow row={props.formData ?? {}}>
        {properties.filter((p) => !setColumns.includes(p.name)).map((p) => p.content)}
      </SetRow>
    );
  }
  if (props.fieldPathId.$id !== "f") {
    const checks = isCheckboxGroup(props.schema as FieldSchema);
    return <div className={checks ? "check-grid" : "form-fields"}>{properties.map((p) => p.content)}</div>;
  }
  const { procedure, form, wrong, errors, only, number } = context;
  const content = (field: string) => properties.find((p) => p.name === field)?.content;
  if (only) {
    return content(only);
  }
  const { main, earlier } = arrangeSections(procedure.schema, procedure.ui, form, context.findings);
  const faulty = [...wrong, ...errors.map((e) => e.field ?? "")].map((path) => path.split(".")[0]);
  const isWrong = (fields: string[]) => fields.some((f) => faulty.includes(f));
  return (
    <>
      {main.map((s, i) => {
        const { fields } = s;
        const filled = !s.line && isFilledIn(fields, procedure.schema, form);
        return (
          <Section
            key={s.key}
            title={number ? s.title : `${i + 1}. ${s.title}`}
            help={s.help}
            line={s.line && lineOf(s.line, procedure.schema as FieldSchema, form)}
            wrong={isWrong(fields)}
            collapsed={s.collapsed && !filled}
          >
            {fields.map(content)}
          </Section>
        );
      })}
      {earlier.length > 0 && (
        <Section
          title="此前已填内容，可按需修改"
          line={earlier.map((s) => s.title).join("、")}
          wrong={isWrong(earlier.flatMap((s) => s.fields))}
          collapsed
        >
          {earlier.flatMap((s) => s.fields).map(content)}
        </Section>
      )}
    </>
  );
}

/** The columns that say which unit and period a row belongs to. Nobody types them. */
const setColumns = ["unit", "period"];

/** What was filled in for one unit or period. The rows of other units than the user's are folded. */
function SetRow({ row, children }: { row: FormData; children: ReactNode }) {
  const unitName = useUnitName();
  const { posts } = useMe();
  const unit = typeof row.unit === "string" ? row.unit : "";
  return (
    <details className="form-item" open={!unit || posts.some((p) => p.unit === unit)}>
      <summary>{[unit && unitName(unit), row.period].filter(Boolean).join(" · ")}</summary>
      <div className="form-fields">{children}</div>
    </details>
  );
}

interface SectionProps {
  title: string;
  help?: string;
  collapsed?: boolean;
  line?: string;
  /** Something in it stands against the form: it cannot stay folded. */
  wrong: boolean;
  children: ReactNode;
}

function Section({ title, help, collapsed, line, wrong, children }: SectionProps) {
  const [unfolded, setOpen] = useState(!collapsed);
  const [wasCollapsed, setWasCollapsed] = useState(collapsed);
  if (collapsed !== wasCollapsed) {
    setWasCollapsed(collapsed);
    setOpen(unfolded || !collapsed); // values that come from a draft or an earlier case must be seen
  }
  const open = unfolded || wrong;
  if (wrong && !unfolded) {
    setOpen(true); // it stays open while the fault is mended
  }
  return (
    <section className="panel form-section" aria-label={title}>
      {collapsed === undefined ? (
        <h2>{title}</h2>
      ) : (
        <h2>
          <button type="button" className="section-toggle" aria-expanded={open} onClick={() => setOpen(!open)}>
            {title} <span className="muted">{open ? "收起" : line ? "展开明细" : "按需展开填写"}</span>
          </button>
        </h2>
      )}
      {line && <p>{line}</p>}
      {help && <p className="muted">{help}</p>}
      {open && <div className="form-fields">{children}</div>}
    </section>
  );
}

/** A list of items that can be added, removed and moved. A list inside another's item names what it adds, to tell the two buttons apart. */
export function ArrayTemplate(props: ArrayFieldTemplateProps<FormData[], RJSFSchema>) {
  const { items, canAdd, onAddClick, fieldPathId, schema } = props;
  const { widgets = {} } = (props.registry.formContext as FormFieldsContext).procedure.ui;
  const field = fieldPathId.path.join(".");
  if (isSetTable(field) && fieldPathId.path.length === 1) {
    return <div className="form-items form-rows">{items}</div>;
  }
  if (widgets[field] === "table") {
    const table = schema as FieldSchema;
    const totals = Object.entries(totalsOf(table, props.formData, field, widgets));
    return (
      <div className="form-items form-rows">
        {items}
        {items.length > 0 && totals.length > 0 && (
          <p className="num">
            合计　
            {totals
              .map(([column, fen]) => `${table.items?.properties?.[column]?.title}：${formatYuan(fen)} 元`)
              .join("；")}
          </p>
        )}
        {canAdd ? <Button onClick={onAddClick}>增加一行</Button> : <p className="muted">最多 {table.maxItems} 行</p>}
      </div>
    );
  }
  const nested = fieldPathId.path.some((part) => typeof part === "number");
  return (
    <div className="form-items">
      {items}
      {canAdd && <Button onClick={onAddClick}>{nested && schema.title ? `增加${schema.title}` : "增加一项"}</Button>}
    </div>
  );
}

export function ArrayItemTemplate({
  children,
  index,
  buttonsProps,
  registry,
  schema,
}: ArrayFieldItemTemplateProps<FormData[], RJSFSchema>) {
  const { hasRemove, onRemoveItem, hasMoveUp, onMoveUpItem, hasMoveDown, onMoveDownItem } = buttonsProps;
  const { widgets } = (registry.formContext as FormFieldsContext).procedure.ui;
  const [table, , cell] = buttonsProps.fieldPathId.path;
  if (isSetTable(String(table)) && cell === undefined) {
    return children; // its rows are neither moved nor removed
  }
  const name = `第 ${index + 1} ${widgets?.[String(table)] === "table" ? "行" : "项"}`;
  return (
    <section
      className={fitsOneLine(schema as FieldSchema) ? "form-item form-line-item" : "form-item"}
      aria-label={name}
    >
      <div className="row form-item-head">
        <strong>{name}</strong>
        <span className="row">
          {hasMoveUp && (
            <Button size="small" onClick={onMoveUpItem}>
              上移
            </Button>
          )}
          {hasMoveDown && (
            <Button size="small" onClick={onMoveDownItem}>
              下移
            </Button>
          )}
          {hasRemove && (
            <Button size="small" danger onClick={onRemoveItem} aria-label={`移除${name}`}>
              移除
            </Button>
          )}
        </span>
      </div>
      {children}
    </section>
  );
}

/** Whether the items of a list are a short name and a number, as the votes of a count are. */
function fitsOneLine({ properties = {} }: FieldSchema): boolean {
  const columns = Object.values(properties);
  return columns.length === 2 && columns.every((c) => c.type === "integer" || (c.maxLength ?? Infinity) <= 60);
}
