import { matchPath } from "react-router";

/** The chapter of each screen, by the pattern of its path. The first pattern that matches counts. */
export const screenChapters: [pattern: string, chapter: string][] = [
  ["/login/*", "cases#登录"],
  ["/desk", "cases#办理待办"],
  ["/launch/*", "cases#发起事项"],
  ["/cases", "cases#查找和导出办件"],
  ["/cases/:number/rounds", "evaluation#网上递交的文件"],
  ["/cases/:number/slip", "reports#代为登记和查询码"],
  ["/cases/*", "cases#发起事项"],
  ["/print/*", "documents"],
  ["/notices/*", "cases#公告"],
  ["/delegations", "cases#出差休假委托"],
  ["/polls/:number/door", "votes#入户收票"],
  ["/polls/:number/paper", "votes#录票人员"],
  ["/polls/*", "votes"],
  ["/elections/terms", "elections#任期届满"],
  ["/elections/papers", "counting#批量打印"],
  ["/elections/:number/roll/*", "elections#选民名单"],
  ["/elections/:number/ballots/*", "counting#登记领票"],
  ["/elections/*", "elections"],
  ["/suppliers", "evaluation#核实供应商"],
  ["/contracts/new", "contracts#登记合同"],
  ["/contracts/*", "contracts"],
  ["/lists", "lists"],
  ["/meeting/*", "lists#联席会议"],
  ["/registers", "registers"],
  ["/payments", "registers#付款明细"],
  ["/overview", "overview#总览和超期办件"],
  ["/reports", "overview#总览和超期办件"],
  ["/deadlines", "overview#总览和超期办件"],
  ["/burden", "overview#减负台账"],
  ["/indicators/*", "overview#指标"],
  ["/ops/health", "monitoring#系统健康"],
  ["/ops/batches/*", "monitoring#批量处置"],
  ["/ops/*", "monitoring"],
  ["/definitions/*", "definitions"],
  ["/standards/*", "definitions#调整待遇标准"],
  ["/feedback", "cases#投诉建议"],
  ["/systems", "systems"],
  ["/account/notify", "notifications#个人通知设置"],
  ["/account", "accounts#修改密码和动态口令"],
  ["/start", "setup"],
  ["/admin", "setup"],
  ["/admin/checks", "accounts#身份核实"],
  ["/admin/setup", "setup"],
  ["/admin/users", "accounts"],
  ["/admin/staff", "accounts#批量导入"],
  ["/admin/posts", "accounts#内置岗位"],
  ["/admin/units", "accounts#单位的新建改名和停用"],
  ["/admin/rules", "setup#规则配置"],
  ["/admin/calendars", "setup#工作日历和节假日"],
  ["/admin/documents", "documents#更换文书模板"],
  ["/admin/channels", "notifications#全区的通知渠道"],
  ["/admin/templates", "notifications#通知模板"],
  ["/admin/systems", "systems"],
  ["/admin/connections", "systems#向外部系统发送办件"],
  ["/admin/sign-in", "accounts#登录规则"],
  ["/admin/site", "setup#网站信息和备案号"],
  ["/admin/phrase", "backup#备份加密"],
  ["/admin/deeds", "accounts#操作日志"],
];

/** The chapter of each built-in procedure. */
export const procedureChapters = new Map([
  ["admission", "lists#申请社区工作准入"],
  ["refusal", "lists#社区拒绝未准入的工作"],
  ["revision", "lists#年度清单调整"],
  ["consent", "votes"],
  ["convention", "votes#居民公约"],
  ["election", "elections"],
  ["election-programme", "elections"],
  ["party", "elections#党组织换届"],
  ["recall", "election-rulings#罢免"],
  ["departure", "election-rulings#辞职和职务终止"],
  ["by-election", "election-rulings#补选"],
  ["election-complaint", "election-rulings#选举结果申诉"],
  ["election-void", "election-rulings#认定选举无效"],
  ["election-postponement", "election-rulings#延期换届"],
  ["purchase", "purchases"],
  ["purchase-inquiry", "purchases#供应商询问质疑和投诉"],
  ["purchase-challenge", "purchases#供应商询问质疑和投诉"],
  ["purchase-complaint", "purchases#供应商询问质疑和投诉"],
  ["small-purchase", "small-purchases"],
  ["grant", "grants"],
  ["grant-project", "grants"],
]);

/** Returns the chapter of a screen, whatever procedure it shows. */
export function chapterOfScreen(path: string): string | undefined {
  return screenChapters.find(([pattern]) => matchPath(pattern, path))?.[1];
}

/** Returns the chapter of a procedure. A district's copy of a template is named like xw-report or xw-report-2. */
export function chapterOfProcedure(kind: string): string | undefined {
  return procedureChapters.get(kind) ?? (/-report(-\d+)?$/.test(kind) ? "reports" : undefined);
}
