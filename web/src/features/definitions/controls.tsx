// The inputs of the procedure editor, which are laid out as blanks in a sentence. The surrounding words do not label a
// blank for screen readers, so each takes a `label`.
import { ArrowDownOutlined, ArrowUpOutlined, CloseOutlined, LockOutlined, PlusOutlined } from "@ant-design/icons";
import { Button, Checkbox, Input, Select } from "antd";
import { type MouseEvent, type ReactNode, useState } from "react";
import { flushSync } from "react-dom";
import { NumberInput } from "../../components/NumberInput";
import { useEditor } from "./context";
import { printable } from "./decode";
import type { Option } from "./types";

interface Blank<T, Given = T> {
  label: string;
  value: Given | undefined;
  onChange: (value: T) => void;
  locked?: boolean;
  placeholder?: string;
}

/** One row of a form: a heading (`lead`), the inputs and a hint. */
export function FormRow({ lead, hint, children }: { lead: string; hint?: ReactNode; children: ReactNode }) {
  return (
    <div className="def-say">
      <span className="def-lead">{lead}</span>
      <div className="def-blanks">
        {children}
        {hint && <p className="def-hint">{hint}</p>}
      </div>
    </div>
  );
}

/** Blanks that stand on a line of their own within a sentence. */
export function Part({ children }: { children: ReactNode }) {
  return <div className="def-blanks def-part">{children}</div>;
}

export function TextField({
  label,
  value,
  onChange,
  locked,
  placeholder,
  maxLength,
  onBlur,
}: Blank<string> & { maxLength: number; onBlur?: () => void }) {
  return (
    <Input
      className={maxLength > 30 ? "def-long" : "def-short"}
      aria-label={label}
      value={value}
      maxLength={maxLength}
      placeholder={placeholder}
      disabled={locked || undefined}
      onChange={(e) => onChange(printable(e.target.value))}
      onBlur={onBlur}
    />
  );
}

/** A text input that reports its value only on blur, so that conditions which refer to it never get half a word. */
export function BlurTextField({
  label,
  value,
  onChange,
  locked,
  placeholder,
  maxLength,
}: Blank<string> & { maxLength: number }) {
  const [typed, setTyped] = useState<string>();
  const done = () => {
    if (typed !== undefined && typed.trim() !== (value ?? "")) {
      onChange(typed.trim());
    }
    setTyped(undefined);
  };
  return (
    <Input
      className="def-short"
      aria-label={label}
      value={typed ?? value}
      maxLength={maxLength}
      placeholder={placeholder}
      disabled={locked || undefined}
      onChange={(e) => setTyped(printable(e.target.value))}
      onBlur={done}
      onPressEnter={done}
    />
  );
}

export function NumberField({ label, value, onChange, locked, placeholder }: Blank<number | undefined, number>) {
  return (
    <NumberInput
      className="def-figure"
      aria-label={label}
      value={value ?? null}
      min={0}
      max={1e9}
      keepsValue
      placeholder={placeholder}
      disabled={locked || undefined}
      onChange={(n) => onChange(n ?? undefined)}
    />
  );
}

export function CheckField({ label, value, onChange, locked }: Blank<boolean>) {
  return (
    <Checkbox checked={Boolean(value)} disabled={locked || undefined} onChange={(e) => onChange(e.target.checked)}>
      {label}
    </Checkbox>
  );
}

/** What is chosen and is no longer there has no words, and its code is never shown. */
function withGone<T extends string>(options: Option<T>[], chosen: T[]): Option<T>[] {
  const gone = chosen.filter((value) => !options.some((o) => o.value === value));
  return [...gone.map((value) => ({ value, label: "（已失效，请重新选择）" })), ...options];
}

const listing = {
  popupMatchSelectWidth: false,
  virtual: false,
  classNames: { popup: { root: "def-options" } },
  notFoundContent: "暂无可选项",
};
const searched = (options: Option[]) => options.length > 9 && { optionFilterProp: "label" };

/** An option with the empty value stands for what the format leaves out. */
export function SelectField<T extends string>(props: Blank<T> & { options: Option<T>[] }) {
  const { label, value, onChange, options, locked, placeholder = "请选择" } = props;
  return (
    <Select<T>
      {...listing}
      className="def-pick"
      aria-label={label}
      value={value || options.find((o) => o.value === "")?.value}
      options={withGone(options, value ? [value] : [])}
      showSearch={searched(options)}
      placeholder={placeholder}
      disabled={locked || undefined}
      onChange={(chosen) => onChange(chosen)}
    />
  );
}

export function MultiSelectField<T extends string>(props: Blank<T[]> & { options: Option<T>[] }) {
  const { label, value = [], onChange, options, locked, placeholder = "请选择" } = props;
  return (
    <Select<T[]>
      {...listing}
      mode="multiple"
      className="def-picks"
      aria-label={label}
      value={value}
      options={withGone(options, value)}
      showSearch={searched(options)}
      placeholder={placeholder}
      disabled={locked || undefined}
      onChange={(chosen) => onChange(chosen)}
    />
  );
}

/** Typing: what it adds stands just before it, and begins with its words selected. */
export function Add({ children, onClick, typing }: { children: string; onClick: () => void; typing?: boolean }) {
  const add = ({ currentTarget: button }: MouseEvent) => {
    flushSync(onClick);
    const words = typing ? button.previousElementSibling?.querySelector("input") : undefined;
    words?.focus();
    words?.select();
  };
  return useEditor().readOnly ? null : (
    <Button type="link" className="def-add" icon={<PlusOutlined aria-hidden />} onClick={add}>
      {children}
    </Button>
  );
}

const icons = { remove: CloseOutlined, up: ArrowUpOutlined, down: ArrowDownOutlined };

/** A small button beside a blank; without an action it keeps its place. */
export function Tool({ does, label, onClick }: { does: keyof typeof icons; label: string; onClick?: () => void }) {
  const Icon = icons[does];
  const press = ({ currentTarget: button }: MouseEvent) => {
    const around = button.closest(".def-say, li");
    flushSync(() => onClick?.());
    // The keyboard stays nearby when the button has gone with what it removed.
    if (!button.isConnected) {
      [...(around?.querySelectorAll<HTMLElement>(".def-add") ?? [])].pop()?.focus({ preventScroll: true });
    }
  };
  return useEditor().readOnly ? null : (
    <Button
      type="text"
      className="def-tool"
      aria-label={label}
      title={label}
      icon={<Icon aria-hidden />}
      disabled={!onClick}
      onClick={press}
    />
  );
}

/** For a button that can run out of things to do while the keyboard is on it: a disabled one would drop it. */
export const softDisabled = (onClick?: () => void) => ({
  onClick,
  "aria-disabled": !onClick,
  className: onClick ? undefined : "button-off",
});

export function Fixed() {
  return (
    <span className="tag tag-yellow">
      <LockOutlined aria-hidden /> 法定内容，不可修改
    </span>
  );
}

/** What few need, folded unless it is in use. */
export function More({ title, used, children }: { title: string; used: unknown; children: ReactNode }) {
  const [open, setOpen] = useState(Boolean(used));
  return (
    <details className="def-more" open={open} onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>{title}</summary>
      {open && <div className="def-form">{children}</div>}
    </details>
  );
}
