import { Input, type InputProps, type InputRef } from "antd";
import { useEffect, useRef, useState } from "react";
import { formatDecimal, parseDecimalWithin } from "../lib/decimal";
import { useNumberTyping } from "./useNumberTyping";
import "./decimal.css";

interface Props extends Omit<InputProps, "value" | "onChange" | "min" | "max" | "suffix"> {
  /** An integer of the last decimal place, as min and max are. */
  value?: number;
  /** undefined while the text is no such number. */
  onChange: (value: number | undefined) => void;
  places?: number;
  unit?: string;
  min?: number;
  max?: number;
  /** What was typed earlier and is no such number. */
  unread?: string;
  /** A refused text leaves the value as it was before the typing. This is for pages that save without a button. */
  keepsValue?: boolean;
}

/** The unit of a term of office, whose number is an ordinal: 第 5 届. */
const ordinalUnit = "届";

/**
 * A number with fixed decimal places and a unit. It never rounds. It says why it cannot take a text, and keeps its
 * form from being submitted meanwhile.
 */
export function DecimalInput(props: Props) {
  const { value, onChange, onBlur, places = 0, unit = "", min, max, ...others } = props;
  const { unread = "", keepsValue, className = "", ...rest } = others;
  const shownValue = value === undefined ? "" : formatDecimal(value, places);
  const [text, setText] = useState(shownValue || unread);
  const input = useRef<InputRef>(null);
  const { isTyping, report } = useNumberTyping(value, onChange, keepsValue);

  const read = (typed: string) => parseDecimalWithin(typed, { places, unit, min, max });
  const parsed = read(text);
  const problem = text.trim() && !parsed.ok ? parsed.message : "";
  useEffect(() => input.current?.input?.setCustomValidity(problem), [problem]);

  // A value from outside is shown. Unfinished typing stays, also if the form has put a default in its place.
  useEffect(() => {
    setText((old) => {
      const now = parseDecimalWithin(old, { places, unit, min, max });
      const stays = now.ok ? now.value === value : value === undefined || isTyping.current;
      return stays ? old : shownValue;
    });
  }, [value, shownValue, places, unit, min, max, isTyping]);

  const type = (typed: string) => {
    const now = read(typed);
    setText(typed);
    report(typed, now.ok ? now.value : undefined);
  };

  const kept = keepsValue && shownValue ? `。修改未生效，仍为 ${shownValue}` : "";
  return (
    <>
      <Input
        {...rest}
        ref={input}
        className={`decimal-input ${className}`}
        value={text}
        prefix={unit === ordinalUnit ? <span>第</span> : rest.prefix}
        suffix={unit ? <span>{unit}</span> : undefined}
        inputMode={places > 0 ? "decimal" : "numeric"}
        autoComplete="off"
        maxLength={40}
        data-pending={problem ? `“${text}”：${problem}` : undefined}
        onChange={({ target }) => type(target.value)}
        onBlur={(e) => {
          isTyping.current = false;
          if (!problem) {
            setText(shownValue);
          }
          onBlur?.(e);
        }}
      />
      {problem && <p className="field-errors decimal-problem">{problem + kept}</p>}
    </>
  );
}
