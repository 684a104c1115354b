import { Button, Input, type InputProps, type InputRef } from "antd";
import { useEffect, useRef, useState } from "react";
import { formatYuan, parseYuan } from "../lib/money";
import { useNumberTyping } from "./useNumberTyping";
import "./money.css";

interface Props extends Omit<InputProps, "value" | "onChange"> {
  value?: number;
  /** undefined while what is typed is no amount. */
  onChange?: (fen: number | undefined) => void;
  /** What was typed earlier and is no amount. */
  unread?: string;
  /** See DecimalInput. */
  keepsValue?: boolean;
}

const wan = 1_000_000; // in fen

/** The other way of writing what was typed: 12万 in figures, and 120000 in 万. Empty for a small plain number. */
function echo(text: string, fen: number): string {
  if (!/^[\d.]+$/.test(text)) {
    return `即 ${formatYuan(fen)} 元`;
  }
  const digits = String(fen);
  return fen < wan ? "" : `即 ${`${digits.slice(0, -6)}.${digits.slice(-6)}`.replace(/\.?0*$/, "")} 万元`;
}

/**
 * An input that shows yuan with two decimals; its value is an integer in fen. It shows what it has read, asks about an
 * ambiguous amount, and keeps its form from being submitted with text that is no amount.
 */
export function MoneyInput({ value, onChange, onBlur, unread = "", keepsValue, ...rest }: Props) {
  const [text, setText] = useState(value === undefined ? unread : formatYuan(value));
  const [read, setRead] = useState<{ fen: number; text: string }>();
  const input = useRef<InputRef>(null);
  const { isTyping, report } = useNumberTyping(value, onChange, keepsValue);
  const parsed = text ? parseYuan(text) : undefined;
  const problem = parsed && !parsed.ok ? parsed.message : "";
  useEffect(() => {
    // Another value from outside (a draft) is shown; one's own typing is left alone.
    setText((old) => {
      const now = parseYuan(old);
      if (value === undefined) {
        return now.ok && now.fen !== 0 ? "" : old; // a form may take 0 for none, and 0.5 begins with it
      }
      const stays = now.ok ? now.fen === value : keepsValue && isTyping.current;
      return stays ? old : formatYuan(value);
    });
  }, [value, keepsValue, isTyping]);
  useEffect(() => input.current?.input?.setCustomValidity(problem), [problem]);
  const type = (typed: string) => {
    const now = parseYuan(typed);
    setText(typed);
    setRead(now.ok ? { fen: now.fen, text: echo(typed, now.fen) } : undefined);
    report(typed, now.ok ? now.fen : undefined);
  };
  return (
    <>
      <Input
        {...rest}
        ref={input}
        value={text}
        suffix="元"
        inputMode="decimal"
        maxLength={30}
        data-pending={problem || undefined}
        style={{ width: 200, maxWidth: "100%" }}
        onChange={(e) => type(e.target.value)}
        onBlur={(e) => {
          isTyping.current = false;
          if (parsed?.ok) {
            setText(formatYuan(parsed.fen));
          }
          onBlur?.(e);
        }}
      />
      {parsed?.ok && parsed.fen === read?.fen && read.text && <span className="money-read">{read.text}</span>}
      {parsed && !parsed.ok && (
        <p className="field-errors money-question">
          {problem}
          {parsed.readings.map((fen) => (
            <Button key={fen} size="small" onClick={() => type(formatYuan(fen))}>
              确认为 {formatYuan(fen)} 元
            </Button>
          ))}
        </p>
      )}
    </>
  );
}
