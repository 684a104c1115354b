import { AutoComplete } from "antd";
import { useState } from "react";
import { useDebounced } from "../../lib/useDebounced";
import { useNames } from "./api";

interface Props {
  id: string;
  disabled?: boolean;
  status?: "warning";
  maxLength?: number;
  "aria-invalid"?: boolean;
  "aria-describedby"?: string;
  /** Its title. */
  register: string;
  value: string;
  onChange: (name: string) => void;
  onBlur: () => void;
}

const typingPause = 200;
const longestSearch = 100;

/** A text field that suggests the names in a register. Any other can be typed, also while no suggestion comes. */
export function NameInput({ register, value, onChange, onBlur, ...control }: Props) {
  const [entered, setEntered] = useState(false);
  const asked = useDebounced(value, typingPause);
  const names = useNames(register, [...asked].slice(0, longestSearch).join(""), entered).data ?? [];
  return (
    <AutoComplete
      {...control}
      value={value}
      options={names.filter((name) => name !== value).map((name) => ({ value: name }))}
      onChange={(name: string) => onChange(name)}
      onFocus={() => setEntered(true)}
      onBlur={onBlur}
      placeholder={`输入名称，自动匹配「${register}」中的已有记录`}
      style={{ width: "100%" }}
    />
  );
}
