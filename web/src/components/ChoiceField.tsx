import { Select, type SelectProps } from "antd";
import { Field } from "./Field";

/** A select below its label. */
export function ChoiceField<V>({ label, ...select }: Omit<SelectProps<V>, "id"> & { label: string }) {
  return <Field label={label}>{(id) => <Select<V> {...select} id={id} />}</Field>;
}
