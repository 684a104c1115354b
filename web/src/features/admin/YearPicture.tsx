import type { YearTable } from "../../api/types";
import { shortDay, weekdayOf } from "../../lib/dates";
import { type DayKind, daysOf, kindLabels, kindOf, toggle } from "./yearTable";

interface Props {
  table: YearTable;
  onChange: (table: YearTable) => void;
}

const heads = ["一", "二", "三", "四", "五", "六", "日"];
const kinds: DayKind[] = ["off", "makeup", "weekend", "work"];

/** A calendar of the whole year. A click makes a weekday a holiday, or a weekend day a working day. */
export function YearPicture({ table, onChange }: Props) {
  return (
    <div className="year-picture">
      <ul className="year-legend" aria-label="图例">
        {kinds.map((k) => (
          <li key={k}>
            <span className={`day-sample day-${k}`} aria-hidden /> {kindLabels[k]}
          </li>
        ))}
      </ul>
      <div className="months">
        {Array.from({ length: 12 }, (_, m) => m + 1).map((month) => (
          <fieldset key={month} className="month">
            <legend>{month}月</legend>
            {heads.map((h) => (
              <span key={h} className="month-head" aria-hidden>
                {h}
              </span>
            ))}
            {daysOf(table.year, month).map((day, i) => {
              const kind = kindOf(table, day);
              return (
                <button
                  key={day}
                  type="button"
                  className={`day-cell day-${kind}`}
                  style={i === 0 ? { gridColumnStart: ((weekdayOf(day) + 6) % 7) + 1 } : undefined}
                  aria-label={`${shortDay(day)}，${kindLabels[kind]}`}
                  onClick={() => onChange(toggle(table, day))}
                >
                  {Number(day.slice(8))}
                </button>
              );
            })}
          </fieldset>
        ))}
      </div>
    </div>
  );
}
