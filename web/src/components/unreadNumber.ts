// In a form, text that is no number becomes the value, so that the server refuses the form. A mark at its end keeps
// rjsf from reading it as a number.
import { parseDecimal } from "../lib/decimal";
import type { FieldSchema } from "../lib/form";
import { parseYuan } from "../lib/money";

interface Field {
  value?: unknown;
  onChange: (value: number | string | undefined) => void;
  onBlur?: () => void;
}

function numberProps({ value, onChange, onBlur }: Field, mark: string, isReadable: (text: string) => boolean) {
  return {
    value: typeof value === "number" ? value : undefined,
    unread: typeof value === "string" ? value.slice(0, value.endsWith(mark) ? -1 : undefined) : undefined,
    onChange,
    onBlur: ({ target }: { target: { value: string } }) => {
      if (target.value.trim() && !isReadable(target.value)) {
        onChange(target.value + mark);
      }
      onBlur?.();
    },
  };
}

/** Returns the props of a MoneyInput that stands for a field of a form. */
export function moneyProps(field: Field) {
  return numberProps(field, "元", (text) => parseYuan(text).ok);
}

/** Returns the props of a DecimalInput that stands for a field of a form. */
export function decimalProps(field: Field, { places = 0, unit }: FieldSchema) {
  return { ...numberProps(field, "?", (text) => parseDecimal(text, places, unit).ok), places, unit };
}
