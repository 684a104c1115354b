import type { Incident, IncidentKind } from "../../api/types";
import { groupBy } from "../../lib/groups";

// Labels and grouping for the operators' list of incidents. An incident is one cause that blocks cases.

export const incidentStates: Record<Incident["state"], [string, string]> = {
  open: ["待处置", "yellow"],
  acknowledged: ["已知悉", "accent"],
  assigned: ["已指定跟进人", "accent"],
  resolved: ["已解决", "grey"],
};

/** The kind that the URL names. The server refuses an unknown one. */
export function kindIn(search: URLSearchParams): IncidentKind | undefined {
  return (search.get("kind") || undefined) as IncidentKind | undefined;
}

/** The state in one phrase, with the name of whoever has it. */
export function formatState(i: Pick<Incident, "state" | "assignee_name" | "how">): string {
  const [word] = incidentStates[i.state];
  if (i.state === "assigned" && i.assignee_name) {
    return `跟进人：${i.assignee_name}`;
  }
  return i.state === "resolved" && i.how ? `${word}：${i.how}` : word;
}

/** Groups the rows by kind, in the server's order. A further page may add rows to the last kind. */
export function byKind<T extends { kind: IncidentKind; kind_title: string }>(all: T[]) {
  return groupBy(all, (row) => row.kind).map(([kind, rows]) => ({ kind, title: rows[0].kind_title, rows }));
}

/** Groups the incidents of one kind: those about one stage of a case share a row, at the place of the first. */
export function byRow<T extends Pick<Incident, "id" | "facts">>(incidents: T[]): [T, ...T[]][] {
  return groupBy(incidents, (i) => i.facts?.row ?? i.id).map(([, row]) => row);
}

/** The basis that several incidents have in common, if any. */
export function sharedBasis(incidents: Pick<Incident, "basis">[]): string | undefined {
  const text = incidents[0]?.basis?.text;
  return incidents.length > 1 && incidents.every((i) => i.basis?.text === text) ? text : undefined;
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
