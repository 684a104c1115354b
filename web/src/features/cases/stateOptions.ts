import type { Procedure } from "../../api/types";
import { states } from "../../components/Tags";

/** The states by which cases can be filtered, in the words of the chosen procedure, or else of all. */
export function stateOptions(procedures: Pick<Procedure, "kind" | "ends">[], kind: string | undefined) {
  const listed = procedures.filter((p) => !kind || p.kind === kind);
  return Object.entries(states).map(([value, [general]]) => {
    const own = listed.flatMap((p) => p.ends?.[value] ?? []);
    // Every procedure that can end as revoked has its own word for that.
    const hasGeneral = own.length === 0 || (!kind && value !== "revoked");
    return { value, label: [...new Set(hasGeneral ? [general, ...own] : own)].join("、") };
  });
}
