/** Returns the result of a closed case with its note, which says that a correction or a ruling has followed. */
export function notedResult(c: {
  result?: string;
  result_note?: string;
  result_is_wrong?: boolean;
  unpaid?: string[];
  waived?: string[];
}): string {
  const unpaid = c.result && c.unpaid?.length && "款项被银行退回，尚未到账。";
  const waived = c.result && c.waived?.length && "款项被银行退回，经确认不再发放。";
  const notes = [unpaid || waived, c.result_note];
  const parts = c.result_is_wrong ? [...notes, `更正前的记录：${c.result}`] : [c.result, ...notes];
  return parts.filter(Boolean).join(" ");
}
