import type { Duty } from "../api/types";
import { formatYuan } from "../lib/money";

/** The sum that a task or a duty moves, and who gets it. */
export function Payment({ of }: { of: Duty["payment"] }) {
  if (!of) {
    return null;
  }
  return (
    <span>
      {of.label} <strong className="num">{formatYuan(of.fen)} 元</strong>
      {of.payee && ` 付给 ${of.payee}`}
    </span>
  );
}
