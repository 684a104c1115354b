import { caseStates } from "../../components/Tags";
import { plainDay } from "../../lib/dates";
import { compact, oneOf } from "../../lib/filters";
import { alterations, focuses, focusTitles } from "./focus";

const yesOrNo = ["true", "false"] as const;

export const sorts = ["due", "started", "changed", "amount"] as const;

/** The dates by which cases can be filtered. Each has the parameters `<name>_from` and `<name>_to`. */
export const periodTitles = { started: "发起", closed: "办结", due: "到期" } as const;

export type PeriodName = keyof typeof periodTitles;

export const periodNames = Object.keys(periodTitles) as PeriodName[];

/** Reads the filter from the page's address, whose parameters are the API's. `kind` may list several procedures. */
export function readFilter(search: URLSearchParams) {
  const text = (name: string) => search.get(name) ?? undefined;
  const kinds = text("kind")?.split(",") ?? [];
  return compact({
    kind: kinds.length === 1 ? kinds[0] : undefined,
    kinds: kinds.length > 1 ? kinds : undefined,
    segment: text("segment"),
    state: oneOf(search.get("state"), caseStates),
    open: oneOf(search.get("open"), yesOrNo),
    card: oneOf(search.get("card"), ["yellow", "red"] as const),
    unit: text("unit"),
    area: text("area"),
    focus: oneOf(search.get("focus"), focuses),
    held_by: oneOf(search.get("held_by"), ["own", "departments", "itself"] as const),
    late_on: text("late_on"),
    on_time: oneOf(search.get("on_time"), yesOrNo),
    started_from: text("started_from"),
    started_to: text("started_to"),
    closed_from: text("closed_from"),
    closed_to: text("closed_to"),
    due_from: text("due_from"),
    due_to: text("due_to"),
    altered: oneOf(search.get("altered"), alterations),
    altered_from: text("altered_from"),
    altered_to: text("altered_to"),
    text: text("text"),
    mine: search.get("mine") === "1",
    sort: oneOf(search.get("sort"), sorts),
  });
}

export type CaseFilter = ReturnType<typeof readFilter>;

/** Names a period of which either end may be missing. */
export function describeDays(from?: string, to?: string): string {
  if (from && to) {
    return `${plainDay(from)}至${plainDay(to)}`;
  }
  return from ? `${plainDay(from)}起` : to ? `截至${plainDay(to)}` : "";
}

/** A condition in words, and the parameters that removing it clears. */
export interface Condition {
  label: string;
  names: string[];
}

const heldByTitles = { own: "不含其他单位的待办", departments: "区级部门", itself: "本级，不含下级" };

/** Describes the conditions of a filter, except the words and the procedure. `titles` names the chosen values. */
export function listConditions(
  f: CaseFilter,
  titles: { unit: (code: string) => string; state?: string; altered?: string },
): Condition[] {
  const isByHolder = f.held_by && (f.focus || f.late_on || f.on_time === "false");
  const period = (name: PeriodName | "altered", title: string) => {
    const days = describeDays(f[`${name}_from`], f[`${name}_to`]);
    return [`${name}_from ${name}_to`, days && `${title}：${days}`] as const;
  };
  const all = [
    ["focus", f.focus && `仅看：${focusTitles[f.focus]}`],
    ["late_on", f.late_on && `${plainDay(f.late_on)}超期`],
    ["on_time", f.on_time && (f.on_time === "true" ? "按期办结" : "未按期办结")],
    [
      f.held_by === "itself" ? "area held_by" : "area",
      f.area && `${isByHolder ? "承办" : "涉及"}：${titles.unit(f.area)}`,
    ],
    ["held_by", f.held_by && heldByTitles[f.held_by]],
    ["segment", f.segment && `当前阶段：${f.segment}`],
    ["open", f.open && (f.open === "true" ? "未办结" : "已结束")],
    ["state", titles.state && `状态：${titles.state}`],
    ["card", f.card && (f.card === "red" ? "红牌" : "黄牌")],
    ["unit", f.unit && `发起单位：${titles.unit(f.unit)}`],
    ["mine", f.mine && "我发起的"],
    ["altered altered_from altered_to", titles.altered],
    period("altered", "改动日期"),
    ...periodNames.map((name) => period(name, `${periodTitles[name]}时间`)),
  ] as const;
  return all.flatMap(([names, label]) => (label ? [{ label, names: names.split(" ") }] : []));
}
