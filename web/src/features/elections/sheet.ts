import type { CountInput, ElectionBallot } from "../../api/types";

// A count sheet while it is typed. What nobody has typed is null, and asked for: an empty field is no zero.

export interface VoteFigures {
  name: string;
  for: number | null;
  against: number | null;
  abstain: number | null;
}

/** The votes of a write-in candidate (另选他人). */
export interface OtherFigures {
  name: string;
  for: number | null;
  woman: boolean;
}

export interface OfficeFigures {
  office: string;
  label: string;
  void: number | null;
  blank: number | null;
  votes: VoteFigures[];
  others: OtherFigures[];
}

export interface Figures {
  issued: number | null;
  returned: number | null;
  offices: OfficeFigures[];
}

export function replaced<T>(list: T[], at: number, item: T): T[] {
  return list.map((old, i) => (i === at ? item : old));
}

/** The initial values of a count sheet: empty, or the user's earlier entry. */
export function blank(ballot: ElectionBallot, mine: CountInput | undefined): Figures {
  return {
    issued: mine?.count.issued ?? null,
    returned: mine?.count.returned ?? null,
    offices: ballot.contests.map((c) => {
      const entered = mine?.count.offices.find((o) => o.office === c.office);
      const candidates = c.candidates ?? [];
      return {
        office: c.office,
        label: c.label,
        void: entered ? (entered.void ?? 0) : null,
        blank: entered ? (entered.blank ?? 0) : null,
        votes: candidates.map((name) => {
          const v = entered?.votes.find((x) => x.name === name);
          return {
            name,
            for: v?.for ?? null,
            against: v ? (v.against ?? 0) : null,
            abstain: v ? (v.abstain ?? 0) : null,
          };
        }),
        others: (entered?.votes ?? [])
          .filter((v) => !candidates.includes(v.name))
          .map((v) => ({ name: v.name, for: v.for, woman: mine?.women?.includes(v.name) ?? false })),
      };
    }),
  };
}

/** The message for the first missing value, if any. */
export function missingIn(f: Figures): string | undefined {
  if (f.issued === null || f.returned === null) {
    return "请填写发出和收回的选票数。";
  }
  for (const o of f.offices) {
    const vote = o.votes.find((v) => v.for === null || v.against === null || v.abstain === null);
    if (vote) {
      return `请填写${o.label} ${vote.name} 的票数，没有的填 0。`;
    }
    if (o.others.some((p) => p.name.trim() && p.for === null)) {
      return `请填写${o.label}另选他人的得票数。`;
    }
    if (o.void === null || o.blank === null) {
      return `请填写${o.label}的无效票和弃权票，没有的填 0。`;
    }
  }
  return undefined;
}

/** Converts the form to the request body. Write-in rows without a name are dropped. */
export function inputOf(station: string, f: Figures): CountInput {
  const others = (o: OfficeFigures) => o.others.filter((p) => p.name.trim());
  const women = f.offices.flatMap((o) =>
    others(o)
      .filter((p) => p.woman)
      .map((p) => p.name.trim()),
  );
  return {
    station,
    women: [...new Set(women)],
    count: {
      issued: f.issued ?? 0,
      returned: f.returned ?? 0,
      offices: f.offices.map((o) => ({
        office: o.office,
        void: o.void ?? 0,
        blank: o.blank ?? 0,
        votes: [
          ...o.votes.map((v) => ({ name: v.name, for: v.for ?? 0, against: v.against ?? 0, abstain: v.abstain ?? 0 })),
          ...others(o).map((p) => ({ name: p.name.trim(), for: p.for ?? 0 })),
        ],
      })),
    },
  };
}
