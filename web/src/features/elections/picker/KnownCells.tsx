import type { Finding } from "../../../api/types";
import { isKnownCell } from "../../../lib/findings";

/** The record from which the server completes the cell with a path, such as 取自选民名单; undefined if none has it. */
export function sourceOf(findings: Finding[], path: string): string | undefined {
  return findings.find((f) => isKnownCell(f) && f.field === path)?.message;
}

/** Says above the table of a field that its marked cells need no typing, if it has any. */
export function KnownCellsNote({ name, findings }: { name: string; findings: Finding[] }) {
  if (!findings.some((f) => isKnownCell(f) && f.field?.startsWith(`${name}.`))) {
    return null;
  }
  return <p className="muted">标有“取自……”的项目系统已有，无需填写。</p>;
}
