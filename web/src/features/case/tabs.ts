/** The tabs of a case's page. */
export type Tab = "details" | "flow" | "files" | "inside";

/** The tab of each value of `?tab=`. A value that is not the name of its tab also names the part to open there. */
const tabs: Record<string, Tab> = {
  materials: "details",
  flow: "flow",
  events: "flow",
  opinions: "flow",
  days: "flow",
  deadlines: "flow",
  forecast: "flow",
  files: "files",
  documents: "files",
  notices: "files",
  archive: "files",
  inside: "inside",
};

/** The tab that a value of `?tab=` opens. Only those who watch the system have 运行. */
export function tabOf(value: string | null, watches: boolean): Tab {
  const tab = Object.entries(tabs).find(([name]) => name === value)?.[1] ?? "details";
  return tab === "inside" && !watches ? "details" : tab;
}
