import { useCallback, useMemo } from "react";
import { useUnits } from "./useUnits";

/** Returns a function from a unit's code to its name. It returns the code until the units are loaded. */
export function useUnitName(): (code: string) => string {
  const { data } = useUnits();
  const names = useMemo(() => new Map((data ?? []).map((u) => [u.code, u.name])), [data]);
  return useCallback((code: string) => names.get(code) ?? code, [names]);
}
