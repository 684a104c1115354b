import type { Me } from "../api/types";

/** The page after signing in: the desk, but for an administrator, an operator or a leader without tasks. Auditors lead no unit. */
export function firstPage(me: Me): string {
  if (me.counts.todo > 0) {
    return "/desk";
  }
  if (me.posts.every((p) => p.role === "admin")) {
    return "/admin/setup";
  }
  if (me.may.operate && me.menu.includes("ops")) {
    return "/ops";
  }
  return me.menu.includes("overview") && !me.menu.includes("admin") ? "/overview" : "/desk";
}
