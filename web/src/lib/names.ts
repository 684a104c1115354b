import type { AuditEntry, Labels, Schemas } from "../api/types";

interface HolderLike {
  unit_name: string;
  user_name?: string;
}

/** Adds a remark in brackets to a name. If the name ends in brackets, the remark joins them, unless they have it already. */
export function withRemark(name: string, remark: string): string {
  if (!remark || name === remark) {
    return name;
  }
  if (!name.endsWith("）")) {
    return `${name}（${remark}）`;
  }
  return name.endsWith(`（${remark}）`) ? name : `${name.slice(0, -1)}，${remark}）`;
}

/** Formats a task's holder: the unit, or the person followed by the unit. */
export function holderTitle(h: HolderLike): string {
  return h.user_name ? withRemark(h.user_name, h.unit_name) : h.unit_name;
}

/** Names a person, or else a post with its unit. */
export function postTitle(h: HolderLike & { role_name?: string }): string {
  return h.user_name || !h.role_name ? holderTitle(h) : `${h.unit_name}的${h.role_name}`;
}

/** Formats an actor with the person represented, the custom post and the assistant: «李某 代 王某», «李某（副主任，赵某 代拟）». */
export function actorTitle(a: { name: string; for_name?: string; post?: string; preparer_name?: string }): string {
  if (a.name.startsWith("系统·")) {
    return "系统自动"; // the record also says which part of the system it was
  }
  const name = a.for_name ? `${a.name} 代 ${a.for_name}` : a.name;
  const posted = a.post ? withRemark(name, a.post) : name;
  return a.preparer_name ? withRemark(posted, `${a.preparer_name} 代拟`) : posted;
}

export function isSystem(a: { user?: string }): boolean {
  return !a.user;
}

/** The label of each way in which several holders answer one stage. */
export const signs: Labels<Schemas["FlowStage"]["sign"]> = {
  all: "会签",
  any: "或签",
  in_turn: "依次",
  quorum: "按票数会签",
  collect: "征求意见",
};

export const added: Record<string, string> = { before: "前加签", after: "后加签", helper: "委派" };

export const tags: Record<string, string> = {
  T: "已核对条文",
  X: "已核对条文摘录",
  M: "待本地确认",
  P: "实务做法",
  D: "系统默认，可由本地调整",
};

export const listKinds: Labels<Schemas["ListHit"]["kind"]> = {
  duty: "职责清单",
  assist: "协助清单",
  negative: "负面清单",
};

export const auditKinds: Record<AuditEntry["kind"], string> = {
  account: "账号",
  post: "岗位",
  unit: "单位",
  calendar: "工作日历",
  list: "清单",
  template: "模板",
  term: "届满日期",
  delegation: "委托",
  sign_in: "登录",
  refusal: "越权被拒",
  case: "办件事务",
  operation: "运行监控",
  intervention: "终止和退回",
  supplier: "供应商",
  roll: "查阅名单",
  reading: "查阅办件",
  retention: "保存期限",
  export: "导出",
  indicators: "指标",
  register: "台账",
  definition: "事项设计",
  feedback: "投诉建议",
  record: "操作日志",
};

export const levels: Labels<Schemas["NewUnit"]["level"]> = {
  city: "市",
  district: "区",
  department: "区级部门",
  street: "街道",
  community: "社区",
};

export const units: Labels<Schemas["FlowPeriod"]["unit"]> = {
  hour: "小时",
  day: "日（自然日）",
  workday: "个工作日",
  month: "个月",
  year: "年",
};

/** Says for which other units the person who answered a task has answered too. Empty if there is none. */
export function samePerson(task: { also_for?: string[] }): string {
  const [first, ...more] = task.also_for ?? [];
  return first ? `该办理人同时代表${first}${more.length > 0 ? `等 ${more.length + 1} 家` : ""}办理` : "";
}
