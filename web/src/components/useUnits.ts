import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { api, data } from "../api/client";
import { keys } from "../api/keys";
import type { Unit } from "../api/types";

export function useUnits() {
  return useQuery({
    queryKey: keys.units,
    queryFn: () => data(api.GET("/api/v1/units")),
    staleTime: 10 * 60_000,
  });
}

interface UnitNode {
  value: string;
  title: string;
  /** Cannot be chosen. */
  disabled: boolean;
  children: UnitNode[];
}

/** The name of a unit, marked if it is disabled. */
export function unitTitle(u: Unit): string {
  return u.disabled ? `${u.name}（已停用）` : u.name;
}

/** The units as a tree; a unit whose parent is not visible stands at the top. For something new only units in use can be chosen,
 * and where levels are given only units at one of them. */
function unitTree(units: Unit[], forNew: boolean, levels?: string[]): UnitNode[] {
  const nodes = new Map(
    units.map((u) => [
      u.code,
      {
        value: u.code,
        title: unitTitle(u),
        disabled: (forNew && u.disabled) || (levels !== undefined && !levels.includes(u.level)),
        children: [] as UnitNode[],
      },
    ]),
  );
  const top: UnitNode[] = [];
  for (const unit of units) {
    const node = nodes.get(unit.code);
    if (node) {
      (nodes.get(unit.parent ?? "")?.children ?? top).push(node);
    }
  }
  return top;
}

export function useUnitTree(forNew: boolean, levels?: string[]) {
  const query = useUnits();
  const tree = useMemo(
    () => (query.data ? unitTree(query.data, forNew, levels) : []),
    [query.data, forNew, levels],
  );
  return { ...query, tree };
}
