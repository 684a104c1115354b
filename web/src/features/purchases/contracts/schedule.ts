import type { ContractMilestone } from "../../../api/types";

/** One row of the schedule editor: an item and its milestone. */
export interface Line {
  name: string;
  due: string;
  item: string;
  standard: string;
  fen: number | undefined;
  advance: boolean;
}

export const emptyLine: Line = { name: "", due: "", item: "", standard: "", fen: undefined, advance: false };

export function linesOf(milestones: ContractMilestone[]): Line[] {
  return milestones.flatMap((m) =>
    m.items.map((i) => ({
      name: m.name,
      due: m.due,
      item: i.name,
      standard: i.standard ?? "",
      fen: i.fen,
      advance: m.advance ?? false,
    })),
  );
}

/** The first row of the milestone that a row belongs to. It has the milestone's date, and says if that is an advance. */
export function firstOfMilestone(lines: Line[], line: Line): Line {
  const name = line.name.trim();
  return (name && lines.find((l) => l.name.trim() === name)) || line;
}

/** Groups rows into milestones by name. A milestone takes the date of its first row. */
export function milestonesOf(lines: Line[]): ContractMilestone[] {
  const all = new Map<string, ContractMilestone>();
  for (const l of lines) {
    const name = l.name.trim();
    const m = all.get(name) ?? { name, due: l.due, items: [], ...(l.advance ? { advance: true } : {}) };
    m.items.push({
      name: l.item.trim(),
      fen: l.fen ?? 0,
      ...(l.standard.trim() ? { standard: l.standard.trim() } : {}),
    });
    all.set(name, m);
  }
  return [...all.values()];
}

export const sumOf = (lines: Line[]): number => lines.reduce((sum, l) => sum + (l.fen ?? 0), 0);
