import type { DatePickerProps } from "antd";
import dayjs from "dayjs";
import { useCalendars } from "../app/now";

/** The cells of a date picker with the days off in grey, and 休 and 班 where the year's arrangement differs from the week. */
export function useDayCells(): DatePickerProps["cellRender"] {
  const years = useCalendars().data?.years;
  return (date, { type, originNode }) => {
    if (type !== "date") {
      return originNode;
    }
    const at = dayjs(date);
    const day = at.format("YYYY-MM-DD");
    const mark = years?.some((y) => y.work.includes(day)) ? "班" : years?.some((y) => y.off.includes(day)) ? "休" : "";
    return (
      <div
        className="ant-picker-cell-inner day-cell"
        data-mark={mark}
        data-off={mark ? mark === "休" : at.day() % 6 === 0}
      >
        {at.date()}
      </div>
    );
  };
}
