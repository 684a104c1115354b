import type { Contest, CountInput, ElectionBallot } from "../../api/types";

/**
 * A count sheet holds one polling station's figures. Its layout follows from the offices to fill and the optional
 * cells.
 */
export type SheetLayout = Pick<ElectionBallot, "optional"> & {
  contests: Contest[];
  /** Too few have taken part, so the sheet has only the numbers of ballot papers. */
  withoutVotes?: boolean;
};

type SheetCell = NonNullable<ElectionBallot["optional"]>[number];

/** A count sheet while it is typed. An empty cell is not read as zero, and must be filled in unless it is optional. */
export interface Draft {
  /** The text of each cell, by Cell.key. */
  cells: Record<string, string>;
  /** For each office, one entry per write-in (另选他人): whether it is a woman. */
  others: Record<string, boolean[]>;
  /** The boxes whose ballot papers are mixed with the station's. */
  boxes?: string[];
  explanation: string;
}

export interface Cell {
  key: string;
  label: string;
  /** A name is text; an optional count may stay empty. */
  kind?: "name" | "optional";
  /** What is shown above the cell, if that is shorter than its label. */
  heading?: string;
}

/** One line of the paper sheet. */
export interface Line {
  kind: "papers" | "box" | "candidate" | "other" | "rest";
  office?: string;
  name: string;
  cells: Cell[];
}

export const ways = [
  ["for", "赞成"],
  ["against", "反对"],
  ["abstain", "弃权"],
] as const;

const voteKey = (office: string, name: string, way: string) => `${office}/vote/${name}/${way}`;
export const boxKey = (station: string, part: "issued" | "returned" | "signed_in") => `box/${station}/${part}`;
export const otherKey = (office: string, i: number, part: "name" | "for") => `${office}/other/${i}/${part}`;

/** The Cell.key of a cell that the server names. */
function keyOf({ kind, office, name }: SheetCell): string {
  if (!office) {
    return kind;
  }
  return name ? voteKey(office, name, kind) : `${office}/${kind}`;
}

function countCell({ optional = [] }: SheetLayout, key: string, label: string): Cell {
  return { key, label, kind: optional.some((cell) => keyOf(cell) === key) ? "optional" : undefined };
}

export function papersLine(layout: SheetLayout): Line {
  const cells = [
    countCell(layout, "issued", "发出选票"),
    countCell(layout, "returned", "收回选票"),
    countCell(layout, "signed_in", "签到人数"),
  ];
  return { kind: "papers", name: "选票", cells };
}

/** The papers of a box that is mixed with the station. Its signatures are asked for only where they are the turnout. */
export function boxLine(layout: SheetLayout, station: string): Line {
  const cell = (part: Parameters<typeof boxKey>[1], heading: string): Cell => ({
    key: boxKey(station, part),
    label: `${station} ${heading}`,
    heading,
  });
  const cells = [cell("issued", "发出选票"), cell("returned", "收回选票")];
  if (!layout.optional?.some((c) => c.kind === "signed_in")) {
    cells.push(cell("signed_in", "签到人数"));
  }
  return { kind: "box", name: station, cells };
}

export function officeLines(layout: SheetLayout, { office, label, candidates }: Contest, d: Draft): Line[] {
  const candidate = (name: string): Line => ({
    kind: "candidate",
    office,
    name,
    cells: ways.map(([way, word]) => countCell(layout, voteKey(office, name, way), `${label} ${name} ${word}`)),
  });
  const other = (_: boolean, i: number): Line => ({
    kind: "other",
    office,
    name: d.cells[otherKey(office, i, "name")]?.trim() ?? "",
    cells: [
      { key: otherKey(office, i, "name"), label: `${label} 另选他人 ${i + 1} 姓名`, kind: "name" },
      { key: otherKey(office, i, "for"), label: `${label} 另选他人 ${i + 1} 得票` },
    ],
  });
  const rest = [countCell(layout, `${office}/void`, "无效票"), countCell(layout, `${office}/blank`, "弃权票")];
  return [
    ...(candidates ?? []).map(candidate),
    ...(d.others[office] ?? []).map(other),
    { kind: "rest", office, name: label, cells: rest },
  ];
}

export function linesOf(layout: SheetLayout, d: Draft): Line[] {
  return [
    papersLine(layout),
    ...(d.boxes ?? []).map((station) => boxLine(layout, station)),
    ...contestsOf(layout).flatMap((c) => officeLines(layout, c, d)),
  ];
}

/** The offices whose votes the sheet asks for. */
export const contestsOf = (layout: SheetLayout) => (layout.withoutVotes ? [] : layout.contests);

/** Reads a count, also in full-width digits or with thousands separators. Anything else is undefined. */
export function readCount(text = ""): number | undefined {
  const plain = text.normalize("NFKC").trim();
  return /^(\d{1,9}|\d{1,3}(,\d{3}){1,2})$/.test(plain) ? Number(plain.replaceAll(",", "")) : undefined;
}

/** The initial values of a count sheet: empty, or the user's earlier entry. */
export function draftOf(ballot: ElectionBallot, mine: CountInput | undefined): Draft {
  const d: Draft = { cells: {}, others: {}, explanation: mine?.explanation ?? "" };
  if (!mine) {
    return d;
  }
  const put = (key: string, n = 0) => {
    d.cells[key] = String(n);
  };
  put("issued", mine.count.issued);
  put("returned", mine.count.returned);
  d.cells.signed_in = String(mine.count.signed_in || "");
  for (const box of mine.boxes ?? []) {
    put(boxKey(box.station, "issued"), box.issued);
    put(boxKey(box.station, "returned"), box.returned);
    d.cells[boxKey(box.station, "signed_in")] = String(box.signed_in || "");
  }
  for (const { office, votes, ...rest } of mine.count.offices) {
    const candidates = ballot.contests.find((c) => c.office === office)?.candidates ?? [];
    const others = votes.filter((v) => !candidates.includes(v.name));
    put(`${office}/void`, rest.void);
    put(`${office}/blank`, rest.blank);
    for (const v of votes.filter((v) => candidates.includes(v.name))) {
      for (const [way] of ways) {
        put(voteKey(office, v.name, way), v[way]);
      }
    }
    for (const [i, v] of others.entries()) {
      d.cells[otherKey(office, i, "name")] = v.name;
      put(otherKey(office, i, "for"), v.for);
    }
    d.others[office] = others.map((v) => mine.women?.includes(v.name) ?? false);
  }
  for (const cell of mine.left_blank ?? []) {
    d.cells[keyOf(cell)] = "";
  }
  return d;
}

/** The first cell that is empty or cannot be read, with the message for it. */
export function faultIn(layout: SheetLayout, d: Draft): { key: string; message: string } | undefined {
  const paperKeys = [
    "issued",
    "returned",
    ...(d.boxes ?? []).flatMap((station) => [boxKey(station, "issued"), boxKey(station, "returned")]),
  ];
  const isUnused = paperKeys.every((key) => readCount(d.cells[key]) === 0);
  for (const line of linesOf(layout, d)) {
    const text = (c: Cell) => d.cells[c.key]?.trim() ?? "";
    if (line.kind === "other" && !line.name && line.cells.every((c) => !text(c) || readCount(text(c)) === 0)) {
      continue;
    }
    for (const c of line.cells) {
      const what = line.kind === "rest" ? `${line.name}的${c.label}` : c.label;
      if (text(c) && c.kind !== "name" && readCount(text(c)) === undefined) {
        return { key: c.key, message: `${what}当前为“${text(c)}”，请填写整数。` };
      }
      if (!text(c) && c.kind !== "optional" && !isUnused) {
        const zero = c.kind === "name" ? "" : "，如无请填 0";
        const papers = `请填写${line.kind === "box" ? line.name : ""}发出和收回的选票数。`;
        return { key: c.key, message: paperKeys.includes(c.key) ? papers : `请填写${what}${zero}。` };
      }
    }
  }
  return undefined;
}

/** The counts of one office. Write-ins without a name are dropped. */
function officeCount(c: Contest, d: Draft) {
  const n = (key: string) => readCount(d.cells[key]) ?? 0;
  const others = (d.others[c.office] ?? [])
    .map((woman, i) => ({ woman, name: d.cells[otherKey(c.office, i, "name")]?.trim() ?? "", i }))
    .filter((p) => p.name);
  const votes = [
    ...(c.candidates ?? []).map((name) => {
      const of = (way: string) => n(voteKey(c.office, name, way));
      return { name, for: of("for"), against: of("against"), abstain: of("abstain") };
    }),
    ...others.map((p) => ({ name: p.name, for: n(otherKey(c.office, p.i, "for")), against: 0, abstain: 0 })),
  ];
  return {
    count: { office: c.office, void: n(`${c.office}/void`), blank: n(`${c.office}/blank`), votes },
    women: others.filter((p) => p.woman).map((p) => p.name),
  };
}

/** The running sums of an office: its votes for, the ballots that name somebody, and how far the two disagree. */
export function sumsOf(c: Contest, d: Draft, papers = readCount(d.cells.returned) ?? 0) {
  const { count } = officeCount(c, d);
  const marked = papers - count.void - count.blank;
  const votes = count.votes.reduce((sum, v) => sum + v.for, 0);
  const marks = count.votes.reduce((sum, v) => sum + v.for + v.against + v.abstain, 0);
  return { votes, marked, unexplained: Math.max(marked - marks, 0), excess: Math.max(votes - c.seats * marked, 0) };
}

/** Converts a draft to the request body. */
export function inputOf(station: string, layout: SheetLayout, d: Draft): CountInput {
  const offices = contestsOf(layout).map((c) => officeCount(c, d));
  return {
    station,
    boxes: d.boxes?.map((box) => ({
      station: box,
      issued: readCount(d.cells[boxKey(box, "issued")]) ?? 0,
      returned: readCount(d.cells[boxKey(box, "returned")]) ?? 0,
      signed_in: readCount(d.cells[boxKey(box, "signed_in")]),
    })),
    women: [...new Set(offices.flatMap((o) => o.women))],
    explanation: d.explanation.trim() || undefined,
    left_blank: layout.optional?.filter((cell) => !d.cells[keyOf(cell)]?.trim()),
    count: {
      issued: readCount(d.cells.issued) ?? 0,
      returned: readCount(d.cells.returned) ?? 0,
      signed_in: readCount(d.cells.signed_in),
      offices: offices.map((o) => o.count),
    },
  };
}
