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
 * Works out the polling station at which a check-in desk (a table) hands out ballot papers. A desk keeps its station
 * when that closes or is suspended, because switching would record its voters at the wrong one.
 */
export function tableAt(stations: Station[], chosen: string | null): Table {
  const choices = stations.map((s) => s.station);
  const here = stations.length === 1 ? stations[0] : stations.find((s) => s.station === chosen);
  if (!here) {
    const over = stations.every((s) => s.agreed);
    return { choices, ...(over && { closed: "各投票站的计票单均已核对，领票登记已结束。" }) };
  }
  const closed = here.no_handouts ?? (here.agreed ? `${here.station}的计票单已核对，领票登记已结束。` : undefined);
  return { choices, station: here.station, ...(closed && { closed }) };
}

/** Whether the voter belongs to other stations, so that the server asks for a confirmation before the handout. */
export function isVisitorAt(station: string, voter: Pick<TableVoter, "served">): boolean {
  return !!voter.served?.length && !voter.served.includes(station);
}
