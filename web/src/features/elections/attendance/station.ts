import type { CountSheetView, TableVoter } from "../../../api/types";

type Station = Pick<CountSheetView, "station" | "agreed" | "no_handouts">;

interface Table {
  /** The stations to choose from. */
  choices: string[];
  station?: string;
  /** Why nobody can collect a ballot paper here. */
  closed?: string;
}

/**
 * The station of a polling table. A table stays at its station when that closes or is suspended: moving it to the one
 * that is left would record its voters there.
 */
export function tableAt(stations: Station[], chosen: string | null): Table {
  const choices = stations.map((s) => s.station);
  const here = stations.length === 1 ? stations[0] : stations.find((s) => s.station === chosen);
  if (!here) {
    const over = stations.every((s) => s.agreed);
    return { choices, ...(over && { closed: "各投票站的计票单都已核对，领票登记已经结束。" }) };
  }
  const closed = here.no_handouts ?? (here.agreed ? `${here.station}的计票单已经核对，领票登记已经结束。` : undefined);
  return { choices, station: here.station, ...(closed && { closed }) };
}

/** Whether the server hands the voter a ballot paper at the station only after a confirmation. */
export function isVisitorAt(station: string, voter: Pick<TableVoter, "served">): boolean {
  return !!voter.served?.length && !voter.served.includes(station);
}
