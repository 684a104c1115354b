import type { Scored, Sum, Way } from "./api";

/** 45 tenths are 4.5; whole points have no decimal. */
export function points(tenths: number): string {
  const rest = tenths % 10;
  return `${(tenths - rest) / 10}${rest ? `.${rest}` : ""}`;
}

export const isShare = (way: Way) => way === "timely" || way === "answers" || way === "states";
export const ofRegister = (way: Way) => way === "rows" || way === "states";

const counter = (way: Way) => (way === "cases" ? "件" : "条");

/** The fraction first: of a share against its whole, of a number against its target. */
export function fraction({ score: s, source }: Scored): string {
  return s.share ? `${s.part}/${s.whole}（${s.percent}%）` : `${s.part}/${s.target} ${counter(source.way)}`;
}

export function target({ score: s, source }: Scored): string {
  return s.share ? `≥ ${s.target}%` : `${s.target} ${counter(source.way)}`;
}

/** The target of a number as the district has set it, from which that of a unit and a period follows. */
export function targetAsSet(i: Scored): string {
  const per = `${i.each ? "每个社区" : ""}${i.source.way === "cases" ? "每年" : ""}`;
  return i.score.share || !per ? "" : `${per} ${i.target} ${counter(i.source.way)}`;
}

/** Why an indicator has no data. */
export function noDataReason(i: Scored): string {
  if (i.absent) {
    return "本区还没有这个事项";
  }
  return ofRegister(i.source.way) ? "台账里还没有记录" : "期内没有可计的办件";
}

/** The answer of the page in one sentence. */
export function summary(name: string, sum: Sum): string {
  if (sum.of === 0) {
    return `${name}在这段时间还没有可计的数据，不计分。`;
  }
  if (sum.without === 0) {
    return `${name}得 ${points(sum.tenths)} 分，满分 ${sum.weight} 分。`;
  }
  const without = `另有 ${sum.without} 项（${sum.weight - sum.of} 分）没有数据，不计分，也不算零分。`;
  return `${name}得 ${points(sum.tenths)} 分，有数据的指标满分 ${sum.of} 分。${without}`;
}
