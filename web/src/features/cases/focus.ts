/** What the list is limited to when a number of the overview has opened it. */
export const focusTitles = {
  late: "已超期",
  soon: "7 天内到期",
  ended: "今年已结束",
  stuck: "卡住了",
  unmanned: "无人可办",
  fault: "系统故障",
  child_failed: "子办件没有办成",
  clock: "法定时限有误",
  lost: "表决已不可能通过",
  silent: "久无回音",
  circling: "反复退回",
  suspended: "已挂起",
} as const;

export const focuses = Object.keys(focusTitles) as (keyof typeof focusTitles)[];
