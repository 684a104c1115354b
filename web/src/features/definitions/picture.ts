// Adds the editor's extras to the server's flow chart of a draft: the numbers of the steps (lines), their errors, and
// the ＋ buttons that insert a step.
import { toPicture } from "../flow/fromServer";
import type { Edge, Graph, Step } from "../flow/types";
import { titleOf } from "./labels";
import { laneName, type Placed, placeOf, placesOf, type Spot } from "./order";
import { tiersOf } from "./tiers";
import type { Definition, Proof } from "./types";

type Picture = NonNullable<Proof["picture"]>;

/** The ids of the two steps that are no lines: the filing, and the place where an order without an ending stops. */
export const start = "@start";
export const unfinished = "@unfinished";

/** A place where a line can be inserted, with the label of its button. */
export interface Gap {
  spot: Spot;
  label: string;
}

/** The gap below a line. Below a tier it is that below the last tier, so that the tiers stay one list. */
export function gapAfter(d: Definition, at: Placed): Gap {
  const { parent, lane, index, no } = placeOf(d, tiersOf(d, at)?.lines.at(-1)?.name) ?? at;
  return { spot: { parent, lane, index: index + 1 }, label: `在第 ${no} 步之后添加步骤` };
}

function gapAt(d: Definition, from: string, lane?: number): Gap | undefined {
  const at = placeOf(d, from);
  if (!at) {
    return from === start ? { spot: { index: 0 }, label: "在开头添加步骤" } : undefined;
  }
  if (lane === undefined) {
    return gapAfter(d, at);
  }
  const label = `在第 ${at.no} 步${at.line.side ? `${laneName(lane)}分支` : ""}之内添加步骤`;
  return { spot: { parent: from, lane, index: 0 }, label };
}

/** Returns the graph of a draft. Jumps are listed below it. */
export function graphOf(d: Definition, picture: Picture, proof?: Proof, onInsert?: (gap: Gap) => void): Graph {
  const drawn = toPicture(picture.graph);
  const steps = drawn.steps.map((step): Step => {
    // An end with a condition has another id than its line.
    const at = placeOf(d, step.id.replace(/^.*:/, ""));
    const title = at && (at.line.ask || at.line.end ? step.title : titleOf(d, at.line));
    return at ? { ...step, title: `${at.no} ${title}`, badge: badgeOf(at.name, proof) } : step;
  });
  const listed = placesOf(d).filter((p) => p.line.go);
  const jumps = listed.map(({ name, no, line }): Step => {
    const target = placeOf(d, line.go);
    return {
      id: name,
      phase: (steps.find((s) => s.id === line.go) ?? steps.at(-1))?.phase ?? "",
      title: `${no} ${target ? `${line.when?.length ? "按条件" : ""}转到「${titleOf(d, target.line)}」` : titleOf(d, line)}`,
      optional: true,
      badge: badgeOf(name, proof),
    };
  });
  const edges = drawn.edges.flatMap((edge): Edge[] => {
    const gaps = picture.openings.flatMap(
      (o) => (o.from === edge.from && o.to === edge.to && gapAt(d, o.from, o.list)) || [],
    );
    return onInsert && gaps.length > 0
      ? gaps.map((gap) => ({ ...edge, insert: { label: gap.label, onClick: () => onInsert(gap) } }))
      : [edge];
  });
  return { phases: drawn.phases, steps: [...steps, ...jumps], edges, listLead: "跳转" };
}

function badgeOf(line: string, proof?: Proof): Step["badge"] {
  if (proof?.flaws.some((f) => f.line === line)) {
    return { text: "存在问题", tone: "yellow" };
  }
  return proof?.warnings.some((w) => w.line === line) ? { text: "风险提示", tone: "grey" } : undefined;
}
