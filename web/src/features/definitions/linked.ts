// Defaults for steps that open a vote or an election as a child case, and the result figures that those report back.
import { placesOf } from "./order";
import type { Definition, Open } from "./types";

const within = { n: 5, unit: "workday" } as const;

/** A vote of property owners under article 278 of the Civil Code. It ends with its result, and the parent continues. */
export const newVote = (): Open => ({
  kind: "consent",
  title: "业主表决",
  who: { role: "community.director", at: "communities" },
  within,
  set: { animal: "OWNER_278", rule: "cc278.ordinary", counting: "owner", vote_only: true },
});

/** The election of a residents' committee, in the community that the case concerns. */
export function newElection(d: Definition): Open {
  const community = d.form.find((f) => f.name === d.concerned && f.type === "unit");
  return {
    kind: "election",
    title: "居委会选举",
    who: { role: "street.office", at: "streets" },
    within,
    take: community && { community: community.name },
  };
}

export const openName = (o: Open) => o.title || ({ consent: "表决", election: "选举" }[o.kind] ?? "子办件");

export interface Figure {
  name: string;
  title: string;
  line: string;
  /** Conditions can compare it. */
  numeric: boolean;
  /** The figures of which it is a share. */
  bounds: string[];
}

const common = { all: "应参加人数", cast: "参加人数" };
const reported: Record<string, Record<string, string> | undefined> = {
  consent: { ...common, agreed: "同意人数", result: "计票结果" },
  election: { ...common, seated: "当选人数", winners: "当选人", result: "计票结果" },
};
const bounds: Record<string, string[] | undefined> = { cast: ["all"], agreed: ["cast", "all"] };

/** What the votes and elections of a definition report. It agrees with internal/procedure/flow/open_figures.go. */
export function figuresOf(d: Definition): Figure[] {
  return placesOf(d).flatMap(({ name: line, line: { open } }) =>
    open
      ? Object.entries(reported[open.kind] ?? {}).map(([key, title]) => ({
          name: `${line}.${key}`,
          title: `${openName(open)}的${title}`,
          line,
          numeric: key !== "result" && key !== "winners",
          bounds: (bounds[key] ?? []).map((other) => `${line}.${other}`),
        }))
      : [],
  );
}
