import { Segmented, Select } from "antd";
import { useState } from "react";
import { useToday } from "../../app/now";
import { DayInput } from "../../components/DayInput";
import { useFilters } from "../../components/useFilters";
import { namedPeriods, namedWeeks } from "../../lib/periods";
import { type CaseFilter, type PeriodName, periodNames, periodTitles } from "./filter";

const always = "不限";
const custom = "自选";

/** Chooses which of a case's dates counts, and a period for it. */
export function PeriodFilter({ filter }: { filter: CaseFilter }) {
  const [, set] = useFilters();
  const today = useToday();
  const [picked, setPicked] = useState<PeriodName>("started");
  const [isCustom, setCustom] = useState(false);

  const name = [picked, ...periodNames].find((n) => filter[`${n}_from`] || filter[`${n}_to`]) ?? picked;
  const from = filter[`${name}_from`];
  const to = filter[`${name}_to`];
  const labels = name === "due" ? ["本周", "下周", "本月"] : ["本月", "上月", "本季度"];
  const presets = [...namedWeeks(today), ...namedPeriods(today)].filter((p) => labels.includes(p.label));
  const preset = presets.find((p) => p.from === from && p.to === to);
  const chosen = isCustom || (!preset && (from || to)) ? custom : (preset?.label ?? always);

  const choose = (label: string) => {
    setPicked(name);
    setCustom(label === custom);
    if (label !== custom) {
      const period = presets.find((p) => p.label === label);
      set({ [`${name}_from`]: period?.from, [`${name}_to`]: period?.to });
    }
  };
  const moveTo = (other: PeriodName) => {
    setPicked(other);
    set({ [`${name}_from`]: undefined, [`${name}_to`]: undefined, [`${other}_from`]: from, [`${other}_to`]: to });
  };

  return (
    <div className="case-period">
      <Select<PeriodName>
        aria-label="时间种类"
        variant="borderless"
        value={name}
        onChange={moveTo}
        options={periodNames.map((value) => ({ value, label: `${periodTitles[value]}时间` }))}
      />
      <Segmented<string>
        aria-label={`${periodTitles[name]}时间`}
        value={chosen}
        onChange={choose}
        options={[always, ...labels, custom]}
      />
      {chosen === custom && (
        <span className="case-days">
          <DayInput label="起始日期" value={from} onChange={(day) => set({ [`${name}_from`]: day })} />至
          <DayInput label="截止日期" value={to} min={from} onChange={(day) => set({ [`${name}_to`]: day })} />
        </span>
      )}
    </div>
  );
}
