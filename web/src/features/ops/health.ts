import type { TaskQueue } from "../../api/types";

/** A Temporal worker process, with the task queues that it polls. */
export interface Program {
  key: string;
  name: string;
  queues: string[];
  /** Seconds since it last polled any of them. */
  asked: number;
  build?: string;
}

/** Groups the workers of the task queues by process, since one process polls several queues. */
export function programsOf(queues: TaskQueue[]): Program[] {
  const all = new Map<string, Program>();
  for (const q of queues) {
    for (const w of q.lanes.flatMap((l) => l.workers)) {
      const name = w.process ? `${w.host || "未知主机"} · 进程 ${w.process}` : "未识别的服务进程";
      const one = all.get(name) ?? { key: name, name, queues: [], asked: w.asked, build: w.build };
      one.asked = Math.min(one.asked, w.asked);
      if (!one.queues.includes(q.title)) {
        one.queues.push(q.title);
      }
      all.set(name, one);
    }
  }
  return [...all.values()];
}

/** Formats a rate per second. Rates below 10 keep two decimals. */
export function formatRate(perSecond: number): string {
  if (perSecond === 0) {
    return "0";
  }
  return perSecond < 0.01 ? "<0.01" : perSecond.toFixed(perSecond < 10 ? 2 : 0);
}
