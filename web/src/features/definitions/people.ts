// The filer as a person (procedure/flow/filer.go), and who can be one.
import type { Definition, Option, Post } from "./types";

/** Names the person who filed a case: in a text, in a condition and as the holder of a stage. */
export const filer = "case.filer";

/** What stands for all staff of a level among those who may file. */
export const allStaff: Post[] = [
  { role: "staff.street", name: "街道的工作人员", level: "street" },
  { role: "staff.community", name: "社区的工作人员", level: "community" },
  { role: "staff.department", name: "部门的工作人员", level: "department" },
];

/** The posts in which a case can be filed. */
export function filingPosts(d: Definition, posts: Post[]): Option[] {
  const levels = allStaff.filter((staff) => d.starts.includes(staff.role)).map((staff) => staff.level);
  const files = (p: Post) => d.starts.includes(p.role) || levels.includes(p.level);
  return [
    ...posts.filter(files).map((p) => ({ value: p.role, label: p.name })),
    ...(levels.length > 0 ? [{ value: "member", label: "没有办理职责的工作人员" }] : []),
    ...(d.public ? [{ value: "resident", label: "居民" }] : []),
  ];
}
