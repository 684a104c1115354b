import type { Member, Sheet, Sign, Standing } from "./api";
import { ownSheet, sameName } from "./sheets";

export interface Judge {
  name: string;
  expert?: boolean;
  advised?: boolean;
  ties?: string[];
}

export interface Offer {
  name: string;
  code?: string;
  price?: number;
  small?: boolean;
  points?: string;
  /** The whole score, as an agency reports it in place of the marks. */
  total?: string;
  proof?: string;
  void?: boolean;
  declared?: string;
  correction?: string;
  correction_note?: string;
  tie?: number;
}

/**
 * The evaluation report of a purchase: the form fields with the committee's members, the offers and the score sheets.
 */
export type Report = {
  channel?: string;
  reserve?: string;
  agency?: { name?: string };
  judges?: Judge[];
  offers?: Offer[];
  sheets?: Sheet[];
  signs?: Sign[];
  tie_by?: string;
  tie_note?: string;
};

/** The index of a bidder's offer, or -1. A code that is being typed identifies nobody, so the name decides unless there are namesakes. */
export function offerIndex(offers: Offer[], bidder: Standing, all: Standing[]): number {
  const namesakes = all.filter((b) => sameName(b.name, bidder.name)).length > 1;
  return offers.findIndex((o) => (namesakes ? o.code?.toUpperCase() === bidder.code : sameName(o.name, bidder.name)));
}

/** Whether a current committee member has a scoring link or has submitted scores, and so must be in the report. */
export const takesPart = (m: Member) => !m.replaced && (m.link !== "none" || m.sheets.length > 0);

/** Returns the changes that update a report with what members have done through their scoring links, or undefined. */
export function following(members: Member[], { judges = [], sheets = [] }: Report): Report | undefined {
  const staying = judges.filter((j) => !members.some((m) => m.replaced && sameName(m.name, j.name)));
  const missing = members.filter((m) => takesPart(m) && !judges.some((j) => sameName(j.name, m.name)));
  const paper = sheets.filter((s) => !s.online && !ownSheet(members, s.expert, s.bidder));
  if (staying.length === judges.length && missing.length === 0 && paper.length === sheets.length) {
    return undefined;
  }
  return {
    judges: [...staying, ...missing.map(({ name, expert }) => (expert ? { name, expert } : { name }))],
    sheets: paper,
  };
}
