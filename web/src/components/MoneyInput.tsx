import { Input, type InputProps } from "antd";
import { useEffect, useState } from "react";
import { formatYuan, parseYuan } from "../lib/money";

interface Props extends Omit<InputProps, "value" | "onChange"> {
  value?: number;
  /** undefined while what is typed is no amount. */
  onChange?: (fen: number | undefined) => void;
  /** What was typed earlier and is no amount. */
  unread?: string;
}

/** An input that shows yuan with two decimals; its value is an integer in fen. */
export function MoneyInput({ value, onChange, onBlur, unread = "", ...rest }: Props) {
  const [text, setText] = useState(value === undefined ? unread : formatYuan(value));
  const parsed = text ? parseYuan(text) : undefined;
  useEffect(() => {
    // Another value from outside (a draft) is shown; one's own typing is left alone.
    setText((old) => {
      const now = parseYuan(old);
      return value !== undefined && !(now.ok && now.fen === value) ? formatYuan(value) : old;
    });
  }, [value]);
  return (
    <>
      <Input
        {...rest}
        value={text}
        suffix="元"
        inputMode="decimal"
        maxLength={20}
        style={{ width: 200, maxWidth: "100%" }}
        onChange={(e) => {
          setText(e.target.value);
          const now = parseYuan(e.target.value);
          onChange?.(now.ok ? now.fen : undefined);
        }}
        onBlur={(e) => {
          if (parsed?.ok) {
            setText(formatYuan(parsed.fen));
          }
          onBlur?.(e);
        }}
      />
      {parsed && !parsed.ok && <p className="field-errors">{parsed.message}</p>}
    </>
  );
}
