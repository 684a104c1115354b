/** The labels of the filters that the case list gets when the user clicks a number on the overview page. */
export const focusTitles = {
  late: "已超期",
  soon: "7 天内到期",
  awaited: "等待办理",
  ended: "今年已结束",
  stuck: "有卡点",
  unmanned: "无人可办",
  fault: "系统故障",
  child_failed: "子办件未办成",
  clock: "法定时限有误",
  lost: "表决已不可能通过",
  silent: "长期未办",
  circling: "反复退回",
  suspended: "已挂起",
} as const;

export const focuses = Object.keys(focusTitles) as (keyof typeof focusTitles)[];

/** The ways in which a case is changed after the fact. */
export const alterationTitles = {
  corrected: "曾更正",
  earlier_day: "曾补填实际办理日期",
  deadline_moved: "超期后变更期限",
  warned_payment: "付款有疑点",
  own_deadline: "自行推迟期限",
  irregular: "有不合规情形",
  backfilled: "事后补录",
} as const;

export const alterations = Object.keys(alterationTitles) as (keyof typeof alterationTitles)[];
