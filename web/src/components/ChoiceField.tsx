import { Select, type SelectProps } from "antd";
import { Field, type Labelled } from "./Field";

/** A select below its label. */
export function ChoiceField<V>({ label, needed, ...select }: Omit<SelectProps<V>, "id"> & Labelled) {
  return (
    <Field label={label} needed={needed}>
      {(id) => <Select<V> {...select} id={id} />}
    </Field>
  );
}
