import type { Incident } from "../../api/types";

// Labels for incidents. An incident is one cause that blocks cases.

export const incidentStates: Record<Incident["state"], [string, string]> = {
  open: ["待处置", "yellow"],
  acknowledged: ["已知悉", "accent"],
  assigned: ["已指定跟进人", "accent"],
  resolved: ["已解决", "grey"],
};

/** The state in one phrase, with the name of whoever has it. */
export function formatState(i: Pick<Incident, "state" | "assignee_name" | "how">): string {
  const [word] = incidentStates[i.state];
  if (i.state === "assigned" && i.assignee_name) {
    return `跟进人：${i.assignee_name}`;
  }
  return i.state === "resolved" && i.how ? `${word}：${i.how}` : word;
}

/** A span as people say it, with its largest unit: 45 秒, 12 分钟, 5 小时, 3 天. */
export function formatDuration(seconds: number): string {
  const s = Math.max(0, Math.floor(seconds));
  if (s < 60) {
    return `${s} 秒`;
  }
  if (s < 3600) {
    return `${Math.floor(s / 60)} 分钟`;
  }
  return s < 2 * 86_400 ? `${Math.floor(s / 3600)} 小时` : `${Math.floor(s / 86_400)} 天`;
}
