import type { CaseDetail, Unit } from "../../api/types";
import { isMany, isOpen, markOf, type StageAnswers } from "../../lib/answers";

/** Where a case stands, without the screen's advice and days left, which do not stay true on paper. */
export function standingText({ case: c, tasks }: Pick<CaseDetail, "case" | "tasks">): string {
  const state = c.state === "executing" && c.state_name === "执行中" ? "已批准，执行中" : c.state_name;
  const stages = [...new Set(tasks.filter(isOpen).map((t) => t.title))].join("、") || (c.closed_at ? "" : c.segment);
  return [state, c.suspended && "已挂起", stages && `当前环节：${stages}`].filter(Boolean).join("；");
}

/** Whether a stage's answers are summed up above the table: where they are many, or where a consulted unit objects or has conditions. */
export function isSummed(h: StageAnswers): boolean {
  return isMany(h) || h.tasks.some((t) => t.sign === "collect" && ["against", "unless"].includes(markOf(t)));
}

/** Up to this many communities are simply listed. */
const listed = 12;

/** Writes many communities as one line for each street; undefined for few. */
export function byStreet(codes: unknown, units: Unit[], name: (code: string) => string): string | undefined {
  if (!Array.isArray(codes) || codes.length <= listed || units.length === 0) {
    return undefined;
  }
  const parents = new Map(units.map((u) => [u.code, u.parent]));
  const streets = new Map<string, string[]>();
  for (const code of codes.map(String)) {
    const street = parents.get(code) ?? "";
    streets.set(street, [...(streets.get(street) ?? []), code]);
  }
  const lines = [...streets].map(([street, own]) => {
    const all = units.filter((u) => u.parent === street && u.level === "community" && !u.disabled);
    const whole = all.length > 1 && all.length === own.length && all.every((u) => own.includes(u.code));
    return `${name(street) || "其他"}：${whole ? `全部 ${own.length} 个社区` : own.map((code) => name(code)).join("、")}`;
  });
  return [`共 ${codes.length} 个社区`, ...lines].join("\n");
}
