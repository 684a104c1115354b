import type { ComponentProps } from "react";
import { DayInput } from "./DayInput";
import { Field, type Labelled } from "./Field";
import { MoneyInput } from "./MoneyInput";

/** A date picker below its label. */
export function DayField({ label, needed, ...input }: ComponentProps<typeof DayInput> & Labelled) {
  return (
    <Field label={label} needed={needed}>
      {(id) => <DayInput {...input} id={id} />}
    </Field>
  );
}

/** An amount of money below its label. */
export function MoneyField({ label, needed, ...input }: ComponentProps<typeof MoneyInput> & Labelled) {
  return (
    <Field label={label} needed={needed}>
      {(id) => <MoneyInput {...input} id={id} />}
    </Field>
  );
}
