import type { ComponentProps } from "react";
import { DecimalInput } from "./DecimalInput";

interface Props extends Omit<ComponentProps<typeof DecimalInput>, "value" | "onChange" | "places"> {
  value?: number | null;
  /** null while the field is empty, or its text is no whole number between min and max. */
  onChange?: (value: number | null) => void;
}

/** A short field for a whole number. It neither rounds a text nor moves it to a bound, but says what is wrong. */
export function NumberInput({ value, onChange, className = "", ...rest }: Props) {
  return (
    <DecimalInput
      {...rest}
      className={`number-input ${className}`}
      value={value ?? undefined}
      onChange={(number) => onChange?.(number ?? null)}
    />
  );
}
