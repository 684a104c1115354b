import type { RegistryWidgetsType, RJSFSchema, WidgetProps } from "@rjsf/utils";
import { type ComponentType, Suspense, useEffect, useRef } from "react";
import type { FormData } from "../../api/types";
import type { FormWidgetProps } from "../../app/feature";
import { features } from "../../app/features";
import type { FieldSchema } from "../../lib/form";
import type { FormFieldsContext } from "./context";

/** The errors of the rows of a list, by index. */
function rowErrorsOf(list: string, errors: FormFieldsContext["errors"]): Map<number, string[]> {
  const rows = new Map<number, string[]>();
  for (const { field = "", message } of errors) {
    const [name, index] = field.split(".");
    if (name === list && index !== undefined) {
      rows.set(Number(index), [...new Set([...(rows.get(Number(index)) ?? []), message])]);
    }
  }
  return rows;
}

function adapted(Widget: ComponentType<FormWidgetProps>) {
  return function FeatureWidget({ id, name, schema, value, onChange, onBlur, options, registry }: WidgetProps) {
    const { procedure, form, number, errors, findings, onChange: setForm } = registry.formContext as FormFieldsContext;

    // What is wrong with a change is said at once, but only after the change is drawn. If rjsf gets new errors in the
    // same render, it draws the old value once more, and an input loses what was typed.
    const hasChanged = useRef(false);
    useEffect(() => {
      if (hasChanged.current) {
        hasChanged.current = false;
        onBlur(id, value);
      }
    });

    return (
      <Suspense fallback={<p className="muted">正在打开…</p>}>
        <Widget
          id={id}
          name={name}
          schema={schema as FieldSchema}
          value={value}
          onChange={(next) => {
            hasChanged.current = true;
            onChange(next);
          }}
          option={typeof options.level === "string" ? options.level : undefined}
          widgets={procedure.ui.widgets ?? {}}
          form={form}
          fields={(procedure.schema as FieldSchema).properties ?? {}}
          onFields={(values) => setForm({ ...form, ...values })}
          findings={findings}
          errors={errors}
          number={number}
          rowErrors={rowErrorsOf(name, errors)}
        />
      </Suspense>
    );
  };
}

/** The widgets that features add to forms, as rjsf takes them. */
export const featureWidgets = Object.fromEntries(
  features.flatMap((f) => Object.entries(f.formWidgets ?? {}).map(([name, Widget]) => [name, adapted(Widget)])),
) as unknown as RegistryWidgetsType<FormData, RJSFSchema>;
