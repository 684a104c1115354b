import type { Duty } from "../api/types";
import { formatYuan } from "../lib/money";

/** Shows the amount of the payment that a piece of work is about, and the payee. */
export function Payment({ of }: { of: Duty["payment"] }) {
  if (!of) {
    return null;
  }
  return (
    <span>
      {of.label} <strong className="num">{formatYuan(of.fen)} 元</strong>
      {of.payee && ` 支付给 ${of.payee}`}
    </span>
  );
}
