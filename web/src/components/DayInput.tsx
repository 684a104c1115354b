import { DatePicker } from "antd";
import dayjs from "dayjs";
import { useMemo } from "react";
import { useToday } from "../app/now";
import { dayFormats } from "../lib/dates";
import { useDayCells } from "./useDayCells";

interface Props {
  disabled?: boolean;
  id?: string;
  /** Where no label stands beside it. */
  label?: string;
  value?: string;
  /** The first day that can be chosen. */
  min?: string;
  onChange?: (day: string) => void;
}

/** A date picker whose value is a date such as 2026-09-28, or empty. */
export function DayInput({ id, label, value, min, disabled = false, onChange }: Props) {
  const today = useToday();
  const cells = useDayCells();
  // The picker discards what is being typed whenever it gets another object.
  const day = useMemo(() => (value ? dayjs(value) : null), [value]);
  return (
    <DatePicker
      id={id}
      disabled={disabled}
      aria-label={label}
      value={day}
      defaultPickerValue={dayjs(value || min || today)}
      minDate={min ? dayjs(min) : undefined}
      cellRender={cells}
      format={[...dayFormats.slice(1), "YYYY.M.D"]}
      placeholder="年-月-日"
      showNow={false}
      previewValue={false}
      onChange={(d) => onChange?.(d ? d.format("YYYY-MM-DD") : "")}
    />
  );
}
