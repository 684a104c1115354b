import { Select } from "antd";
import { useToday } from "../../app/now";
import { periods } from "./periods";

interface Props {
  /** The first and the last month, such as 2026-07. */
  from: string;
  to: string;
  onChange: (period: { from?: string; to?: string }) => void;
}

/** Chooses a year, a quarter or a month. Any other period in the address is offered too. */
export function PeriodSelect({ from, to, onChange }: Props) {
  const value = `${from}/${to}`;
  const groups = periods(useToday());
  const known = groups.some((g) => g.options.some((o) => o.value === value));
  const other = { label: "其他", options: [{ value, label: `${from} 至 ${to}` }] };
  return (
    <Select
      aria-label="期间"
      value={value}
      options={known ? groups : [...groups, other]}
      onChange={(chosen) => {
        const [first, last] = chosen.split("/");
        onChange({ from: first, to: last });
      }}
      virtual={false}
      style={{ width: 200 }}
    />
  );
}
