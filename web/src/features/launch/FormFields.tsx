import antdTemplates from "@rjsf/antd/lib/templates/index.js";
import DateTimeWidget from "@rjsf/antd/lib/widgets/DateTimeWidget/index.js";
import { withTheme } from "@rjsf/core";
import type { ErrorSchema, RJSFSchema, UiSchema } from "@rjsf/utils";
import { useMemo, useState } from "react";
import type { Finding, FormData, Procedure } from "../../api/types";
import { RequiredPaths } from "../../components/RequiredMark";
import { type FieldSchema, withoutDefaults, withUsualChoices } from "../../lib/form";
import type { FormFieldsContext, OfferedUnits } from "./context";
import { featureWidgets } from "./featureWidgets";
import { ArrayItemTemplate, ArrayTemplate, FieldTemplate, ObjectTemplate } from "./templates";
import { useAfterPress } from "./useAfterPress";
import { validator } from "./validator";
import { widgets } from "./widgets";

// The whole theme would add controls that no form has, such as a slider, to the largest page of the console.
const Form = withTheme<FormData, RJSFSchema>({ templates: antdTemplates, widgets: { DateTimeWidget } } as never);

const templates = {
  FieldTemplate,
  ObjectFieldTemplate: ObjectTemplate,
  ArrayFieldTemplate: ArrayTemplate,
  ArrayFieldItemTemplate: ArrayItemTemplate,
} as never;

const allWidgets = { ...widgets, ...featureWidgets };

interface Props {
  procedure: Procedure;
  form: FormData;
  onChange: (form: FormData) => void;
  findings: Finding[];
  /** The paths that are marked 必填: see FieldMarks. None is marked until the server has checked the form. */
  required: string[] | undefined;
  refused: { path: string; message: string }[];
  /** Also say what is missing in fields that have not been touched yet. */
  showAll: boolean;
  /** The case that the form belongs to. */
  number?: string;
  /** Draws only this field, whichever stage has asked for it, and leaves its title to the page. */
  only?: string;
  offered?: OfferedUnits;
}

/** The fields of a form from its JSON Schema, in sections, each with its help and what is wrong with it. */
export function FormFields(props: Props) {
  const { procedure, form, onChange, findings, required = [], refused, showAll, number, only, offered } = props;
  const { schema, ui } = procedure;
  const [touched, setTouched] = useState<Set<string>>(new Set());
  const afterPress = useAfterPress();
  // rjsf writes every default of its schema into the form, and the form of a filed case must get none.
  const drawn = useMemo(() => (number ? withoutDefaults(schema) : schema), [schema, number]);
  const uiSchema = useMemo(() => uiSchemaOf(schema, ui.widgets ?? {}), [schema, ui]);
  const shown = useMemo(
    () => [
      ...findings.filter(
        (f) => f.level === "block" && f.field && !f.instead && (f.stops || showAll || isTouched(f.field, touched)),
      ),
      ...refused.map((r) => ({ field: r.path.replace(/^form\./, ""), message: r.message })),
    ],
    [findings, refused, showAll, touched],
  );
  const errors = useMemo(() => errorsOf(shown), [shown]);
  const context = useMemo(
    (): FormFieldsContext => ({
      procedure,
      form,
      onChange,
      findings,
      number,
      only,
      offered,
      errors: shown,
      wrong: findings.flatMap((f) => (f.level === "block" && f.field ? [f.field] : [])),
      stops: findings.filter((f) => f.stops).map((f) => f.message),
      referrals: findings.filter((f) => f.instead),
      earliest: Object.fromEntries(findings.filter((f) => f.earliest).map((f) => [`f_${f.field}`, f.earliest])),
    }),
    [procedure, form, onChange, findings, number, only, offered, shown],
  );
  return (
    <RequiredPaths value={required}>
      <Form
        schema={drawn as RJSFSchema}
        uiSchema={uiSchema}
        formData={form}
        formContext={context}
        validator={validator}
        templates={templates}
        widgets={allWidgets}
        extraErrors={errors}
        showErrorList={false}
        noHtml5Validate
        experimental_defaultFormStateBehavior={{ arrayMinItems: { populate: "never" }, constAsDefaults: "skipOneOf" }}
        noValidate
        tagName="div"
        idPrefix="f"
        onChange={(e) => onChange(withUsualChoices(form, e.formData ?? {}, ui))}
        onBlur={(id) => afterPress(() => setTouched((old) => new Set(old).add(id.split("_").slice(1).join("_"))))}
      >
        {/* The page has its own button. */}
        <span hidden />
      </Form>
    </RequiredPaths>
  );
}

/** The widgets by field; a field inside of a list or an object is named with dots. */
function uiSchemaOf(schema: FieldSchema, named: Record<string, string>): UiSchema<FormData, RJSFSchema> {
  const root: Record<string, unknown> = {};
  for (const [field, widget] of Object.entries(named)) {
    if (widget === "table") {
      continue; // the templates of lists draw it
    }
    const [name, option] = widget.split(":");
    let at = root;
    let of: FieldSchema | undefined = schema;
    for (const part of field.split(".")) {
      if (of?.items?.properties) {
        at = inner(at, "items");
        of = of.items;
      }
      at = inner(at, part);
      of = of?.properties?.[part];
    }
    at["ui:widget"] = name;
    at["ui:options"] = { level: option };
  }
  return root as UiSchema<FormData, RJSFSchema>;
}

function inner(of: Record<string, unknown>, key: string): Record<string, unknown> {
  of[key] ??= {};
  return of[key] as Record<string, unknown>;
}

/** Nested fields count as touched as soon as one of their neighbours has been. */
function isTouched(field: string, touched: Set<string>): boolean {
  const root = field.split(".")[0] ?? "";
  return [...touched].some((t) => t === root || t.startsWith(`${root}_`));
}

function errorsOf(found: { field?: string; message: string }[]): ErrorSchema<FormData> {
  const root: Record<string, unknown> = {};
  for (const { field, message } of found) {
    let at = root;
    for (const part of (field ?? "").split(".").filter(Boolean)) {
      at[part] ??= {};
      at = at[part] as Record<string, unknown>;
    }
    at.__errors = [...((at.__errors as string[] | undefined) ?? []), message];
  }
  return root as ErrorSchema<FormData>;
}
