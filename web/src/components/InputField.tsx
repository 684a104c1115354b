import { Input, type InputProps, type InputRef } from "antd";
import type { Ref } from "react";
import { Field } from "./Field";

interface Props extends Omit<InputProps, "id" | "onChange"> {
  ref?: Ref<InputRef>;
  label: string;
  onChange: (text: string) => void;
}

/** A text input of one line below its label. */
export function InputField({ label, onChange, ...input }: Props) {
  return <Field label={label}>{(id) => <Input {...input} id={id} onChange={(e) => onChange(e.target.value)} />}</Field>;
}
