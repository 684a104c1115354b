import { Input, type InputProps, type InputRef } from "antd";
import type { Ref } from "react";
import { Field, type LabelledText } from "./Field";

interface Props extends Omit<InputProps, "id" | "onChange">, LabelledText {
  ref?: Ref<InputRef>;
  onChange: (text: string) => void;
}

/** A text input of one line below its label. */
export function InputField({ label, needed, isPublic, onChange, ...input }: Props) {
  return (
    <Field label={label} needed={needed} isPublic={isPublic}>
      {(id) => <Input {...input} id={id} onChange={(e) => onChange(e.target.value)} />}
    </Field>
  );
}
