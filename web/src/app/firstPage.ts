import type { Me } from "../api/types";

/** The page after signing in: the desk, but for an administrator or a leader without tasks. Auditors and operators lead no unit. */
export function firstPage(me: Me): string {
  if (me.counts.todo > 0) {
    return "/desk";
  }
  if (!me.demo && me.posts.every((p) => p.role === "admin")) {
    return "/admin/setup";
  }
  return me.menu.includes("overview") && !me.menu.includes("admin") && !me.may.operate ? "/overview" : "/desk";
}
