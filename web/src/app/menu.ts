import {
  AimOutlined,
  AlertOutlined,
  AppstoreAddOutlined,
  BarChartOutlined,
  CalendarOutlined,
  CarryOutOutlined,
  DashboardOutlined,
  FolderOpenOutlined,
  NotificationOutlined,
  OrderedListOutlined,
  SettingOutlined,
  TableOutlined,
  UnorderedListOutlined,
} from "@ant-design/icons";
import type { Me } from "../api/types";
import type { MenuEntry } from "./feature";
import { features } from "./features";

// Entries the server may name and that have no page yet are not shown.
const entries: MenuEntry[] = [
  { key: "desk", to: "/desk", label: "工作台", Icon: CarryOutOutlined },
  { key: "overview", to: "/overview", label: "总览", Icon: DashboardOutlined },
  { key: "launch", to: "/launch", label: "发起", Icon: AppstoreAddOutlined },
  { key: "cases", to: "/cases", label: "办件", Icon: FolderOpenOutlined },
  ...features.flatMap((f) => f.menu),
  { key: "lists", to: "/lists", label: "清单", Icon: UnorderedListOutlined },
  { key: "notices", to: "/notices", label: "公告", Icon: NotificationOutlined },
  { key: "deadlines", to: "/deadlines", label: "期限看板", Icon: CalendarOutlined },
  { key: "registers", to: "/registers", label: "台账", Icon: TableOutlined },
  { key: "ops", to: "/ops", label: "运行监控", Icon: AlertOutlined },
  { key: "stats", to: "/reports", label: "效能报表", Icon: BarChartOutlined },
  { key: "indicators", to: "/indicators", label: "指标", Icon: AimOutlined },
  { key: "definitions", to: "/definitions", label: "事项设计", Icon: OrderedListOutlined },
  { key: "admin", to: "/admin", label: "管理", Icon: SettingOutlined },
];

export function menuOf(me: Me): MenuEntry[] {
  return entries.filter((e) => me.menu.includes(e.key));
}

/** Whether a path is at or below a menu entry. */
export function isAt(entry: MenuEntry, pathname: string): boolean {
  return pathname === entry.to || pathname.startsWith(`${entry.to}/`);
}

/** Whether a path is below a restricted menu entry that the user lacks. */
export function isForbidden(me: Me, pathname: string): boolean {
  const closed = (e: MenuEntry) =>
    ["overview", "ops", "definitions", "admin"].includes(e.key) && !me.menu.includes(e.key);
  return entries.some((e) => closed(e) && isAt(e, pathname));
}

/**
 * The entries of the bottom bar on phones: all if there are at most five, otherwise four, with the rest behind 更多. The
 * role's own page (admin or ops) is always included.
 */
export function bottomOf(menu: MenuEntry[]): MenuEntry[] {
  if (menu.length <= 5) {
    return menu;
  }
  const own = menu.filter((e) => e.key === "admin" || e.key === "ops").at(-1);
  return own ? [...menu.filter((e) => e !== own).slice(0, 3), own] : menu.slice(0, 4);
}
