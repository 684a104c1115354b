import {
  AlertOutlined,
  BarChartOutlined,
  CarryOutOutlined,
  ControlOutlined,
  FolderOutlined,
  NotificationOutlined,
  UnorderedListOutlined,
} from "@ant-design/icons";
import type { ComponentType } from "react";
import type { Me } from "../api/types";
import type { MenuView } from "./feature";
import { features } from "./features";

/** An entry of the main menu. It is shown when the user has one of its views, and opens the first of them. */
export interface MenuEntry {
  label: string;
  group: string;
  Icon: ComponentType;
  views: MenuView[];
}

const administers = (me: Me) => !me.may.audit;

const verifies = (me: Me) => ["admin", "auditor", "operator"].includes(me.active.role);

const adminViews: MenuView[] = [
  { key: "admin", when: (me) => me.may.audit, group: "系统", to: "/admin/deeds", label: "操作日志" },
  { key: "admin", when: administers, to: "/admin/setup", label: "开始使用" },
  {
    key: "admin",
    when: administers,
    group: "人员和单位",
    to: "/admin/users",
    also: "/admin/staff",
    label: "账号与岗位",
  },
  { key: "ops", when: verifies, group: "人员和单位", to: "/admin/checks", label: "身份核实" },
  { key: "admin", when: administers, group: "人员和单位", to: "/admin/posts", label: "岗位设置" },
  { key: "admin", when: administers, group: "人员和单位", to: "/admin/units", label: "单位" },
  { key: "definitions", group: "事项和规则", to: "/definitions", label: "事项设计" },
  { key: "admin", when: administers, group: "事项和规则", to: "/admin/rules", label: "规则配置" },
  { key: "admin", when: administers, group: "事项和规则", to: "/admin/calendars", label: "工作日历" },
  { key: "admin", when: administers, group: "事项和规则", to: "/admin/documents", label: "文书模板" },
  { key: "admin", when: administers, group: "系统", to: "/admin/channels", also: "/admin/templates", label: "通知" },
  {
    key: "admin",
    when: administers,
    group: "系统",
    to: "/admin/systems",
    also: "/admin/connections",
    label: "系统对接",
  },
  { key: "admin", when: administers, group: "系统", to: "/admin/sign-in", label: "登录规则" },
  { key: "admin", when: administers, group: "系统", to: "/admin/site", label: "网站信息" },
  { key: "admin", when: (me) => administers(me) && !me.demo, group: "系统", to: "/admin/phrase", label: "恢复口令" },
];

const entries: MenuEntry[] = [
  { group: "办理", label: "工作台", Icon: CarryOutOutlined, views: [{ key: "desk", to: "/desk", label: "工作台" }] },
  {
    group: "办理",
    label: "办件",
    Icon: FolderOutlined,
    views: [{ key: "cases", to: "/cases", label: "全部办件" }, ...features.flatMap((f) => f.menu)],
  },
  {
    group: "查阅",
    label: "清单和台账",
    Icon: UnorderedListOutlined,
    views: [
      { key: "lists", to: "/lists", label: "清单" },
      { key: "registers", to: "/registers", label: "台账" },
      { key: "registers", to: "/payments", label: "付款" },
    ],
  },
  {
    group: "查阅",
    label: "公告",
    Icon: NotificationOutlined,
    views: [{ key: "notices", to: "/notices", label: "公告" }],
  },
  {
    group: "查阅",
    label: "统计",
    Icon: BarChartOutlined,
    views: [
      { key: "overview", to: "/overview", label: "总览" },
      { key: "burden", to: "/burden", label: "减负台账" },
      { key: "indicators", to: "/indicators", label: "指标" },
    ],
  },
  { group: "系统", label: "运行监控", Icon: AlertOutlined, views: [{ key: "ops", to: "/ops", label: "运行监控" }] },
  { group: "系统", label: "管理", Icon: ControlOutlined, views: adminViews },
];

/** The user's entries, each with the views that the user has. */
export function menuOf(me: Me): MenuEntry[] {
  const has = (view: MenuView) => me.menu.includes(view.key) && (view.when?.(me) ?? true);
  return entries.map((e) => ({ ...e, views: e.views.filter(has) })).filter((e) => e.views.length > 0);
}

function isBelow(pathname: string, parent: string | undefined): boolean {
  return parent !== undefined && `${pathname}/`.startsWith(`${parent}/`);
}

/** Whether a path is at or below one of the entry's views. */
export function isAt(entry: MenuEntry, pathname: string): boolean {
  return entry.views.some((view) => isBelow(pathname, view.to) || isBelow(pathname, view.also));
}

/** The view that a path shows. A page below a view, such as one case, shows none. */
export function viewAt(entry: MenuEntry, pathname: string): MenuView | undefined {
  return entry.views.find((view) => pathname === view.to || pathname === view.also);
}

// Each of these is at the address of its own name. The server decides on all other pages.
const restricted = ["overview", "ops", "definitions", "admin"] as const;

/** Whether a path is in a restricted part of the console that the user lacks. */
export function isForbidden(me: Me, pathname: string): boolean {
  const isInMenu = menuOf(me).some((entry) => viewAt(entry, pathname));
  return !isInMenu && restricted.some((key) => !me.menu.includes(key) && isBelow(pathname, `/${key}`));
}
