import type { components } from "../../api/schema";
import type { CommitteeFigures } from "../../api/types";
import { share } from "./days";

type Committees = components["schemas"]["Committees"];

/** A community with its two committees. Either may be missing. */
export interface CommunityRow {
  community: string;
  name: string;
  party?: Committees["parties"][number];
  residents?: Committees["items"][number];
}

/** Returns one row for each community that has elected a committee, in the order of their codes. */
export function rowsByCommunity({ items, parties }: Pick<Committees, "items" | "parties">): CommunityRow[] {
  const names = new Map([...parties, ...items].map((c) => [c.community, c.community_name]));
  return [...names]
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([community, name]) => ({
      community,
      name,
      party: parties.find((c) => c.community === community),
      residents: items.find((c) => c.community === community),
    }));
}

/** The mean of the known ages, rounded as in the export. It says how many are known, unless all are. */
export function averageAge(of: Pick<CommitteeFigures, "age_sum" | "age_known" | "people">): string | undefined {
  if (of.age_known === 0) {
    return undefined;
  }
  const mean = (Math.round((10 * of.age_sum) / of.age_known) / 10).toFixed(1);
  return of.age_known < of.people ? `${mean}（按 ${of.age_known} 人计）` : mean;
}

/** A number of people among all (`of`), and of how many others the fact is unknown. */
interface Figure {
  n: number;
  of: number;
  open: number;
}

/** Whether the fact is unknown of everybody. The export then leaves the cell blank. */
export const isUnknown = ({ of, open }: Figure) => of > 0 && open === of;

/** Says of how many people a fact is unknown. */
export const describeOpen = (f: Figure) => `${isUnknown(f) ? "" : "另有 "}${f.open} 人未确认`;

/** How many members are also on the Party committee. */
export function describeCross(committee: Pick<CommitteeFigures, "cross" | "cross_open" | "people">): string {
  const { cross: n, people: of, cross_open: open } = committee;
  if (open === 0) {
    return String(n);
  }
  return isUnknown({ n, of, open }) ? `${open} 人未确认` : `${n}（${open} 人未确认）`;
}

/** A figure as a share of all members or chairs. It is a lower bound while some of them are unknown. */
export function describeShare({ n, of, open }: Figure): string {
  if (open === 0) {
    return `占 ${of} 人的 ${share(n, of)}`;
  }
  return n === 0 ? "" : `至少占 ${of} 人的 ${share(n, of)}`;
}

/** The figures of the residents' committees. `open` counts the people of whom the fact is unknown. */
export function figuresOf(t: CommitteeFigures) {
  return [
    { title: "妇女", n: t.women, of: t.people, open: 0 },
    { title: "党员", n: t.party, of: t.people, open: t.party_open },
    { title: "主任兼书记（一肩挑）", n: t.both, of: t.committees, open: t.both_open ?? 0 },
    { title: "交叉任职", n: t.cross, of: t.people, open: t.cross_open },
    { title: "大专及以上", n: t.college, of: t.people, open: t.education_open },
    { title: "外地户籍", n: t.elsewhere, of: t.people, open: t.hukou_open },
  ];
}
