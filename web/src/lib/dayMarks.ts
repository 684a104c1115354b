import type { DayMark } from "../api/types";

/** The label of each state of a planned day. */
export const markLabels = {
  done: "已办",
  late: "已超期，尚未办理",
  today: "今天",
  coming: "未开始",
  running: "办理中",
  held: "暂停",
  failed: "未成立",
  skipped: "无需办理",
} satisfies Record<DayMark["state"], string>;

/** The next planned day that needs action; an overdue one comes first. */
export function nextOf(line: DayMark[]): DayMark | undefined {
  return line.find((d) => d.state === "late") ?? line.find((d) => ["today", "coming", "running"].includes(d.state));
}
