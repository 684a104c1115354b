// Helpers for the person who files a case (internal/procedure/flow/filer.go): who may do so, and who their superiors
// are.
import { officeOf } from "./offices";
import type { Definition, Option, Post, Who } from "./types";

/** Names the person who filed a case: in a text, in a condition and as the holder of a stage. */
export const filer = "case.filer";

/** What stands for all staff of a level among those who may file. */
export const allStaff: Post[] = [
  { role: "staff.street", name: "街道工作人员", level: "street" },
  { role: "staff.community", name: "社区工作人员", level: "community" },
  { role: "staff.department", name: "部门工作人员", level: "department" },
];

/** The posts in which a case can be filed. */
export function filingPosts(d: Definition, posts: Post[]): Option[] {
  const levels = allStaff.filter((staff) => d.starts.includes(staff.role)).map((staff) => staff.level);
  const files = (p: Post) => d.starts.includes(p.role) || levels.includes(p.level);
  return [
    ...posts.filter(files).map((p) => ({ value: p.role, label: p.name })),
    ...(levels.length > 0 ? [{ value: "member", label: "无办理职责的工作人员" }] : []),
    ...(d.public ? [{ value: "resident", label: "居民" }] : []),
  ];
}

/** The leaders of the filer to whom a stage can go (internal/procedure/leader.go). */
export const leaderTitles = { office: "发起人的科室负责人", superior: "发起人的分管领导" };

const heads = ["street.head", "department.head", "community.director"];

/** Says who stands in at a stage where the filer has no such leader, or would approve his own request. Empty for other stages. */
export function standIn(d: Definition, who: Who, posts: Post[]): string {
  if (officeOf(who.role)) {
    return "除发起人本人外，科室人员均可办理。科室无在岗人员时，由单位负责人办理。";
  }
  const post = posts.find((p) => p.role === who.role);
  const own = "的申请由本单位书记办理，无书记的交上一级办理。";
  if (!who.leader) {
    const isPersonal = allStaff.some((staff) => d.starts.includes(staff.role));
    const files = filingPosts(d, posts).some((o) => o.value === who.role);
    const staysInUnit = heads.includes(who.role ?? "") && (isPersonal || post?.level !== "community");
    return files && staysInUnit ? `${post?.name}本人须回避时，其提交${own}` : "";
  }
  const first = who.leader === "office" ? "发起人为科室负责人或所在科室无负责人的，由其分管领导办理。" : "";
  const fallback = post?.name ?? (who.at === "streets" ? "街道负责人" : "单位负责人");
  return `${first}未设置分管领导的，由${fallback}办理。单位负责人本人${own}`;
}
