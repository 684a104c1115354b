import type { DatePickerProps } from "antd";
import dayjs from "dayjs";
import { useCalendars } from "../app/now";

/**
 * Renders date picker cells with days off in grey. Where the holiday calendar overrides the weekday, the cell is marked
 * 休 (day off) or 班 (working day).
 */
export function useDayCells(): DatePickerProps["cellRender"] {
  const years = useCalendars().data?.years;
  return (date, { type, originNode }) => {
    if (type !== "date") {
      return originNode;
    }
    const at = dayjs(date);
    const day = at.format("YYYY-MM-DD");
    const isWorked = years?.some((y) => y.work.includes(day)) ?? false;
    const isHoliday = years?.some((y) => y.off.includes(day)) ?? false;
    const mark = isWorked ? "班" : isHoliday ? "休" : "";
    return (
      <div
        className="ant-picker-cell-inner day-cell"
        data-mark={mark}
        data-off={!isWorked && (isHoliday || at.day() % 6 === 0)}
      >
        {at.date()}
      </div>
    );
  };
}
