import type { Counts, Me } from "../api/types";

/** How many tasks wait for the user. Optional ones are on the desk too, but nobody waits for them. */
export const requiredTasks = (counts: Counts) => counts.todo - (counts.optional ?? 0);

/** The page after signing in: the desk, but for an administrator, an operator or a leader without tasks. Auditors lead no unit. */
export function firstPage(me: Me): string {
  if (requiredTasks(me.counts) > 0) {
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
