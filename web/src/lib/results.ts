/** Returns the result of a closed case with its note, which says that a correction or a ruling has followed. */
export function notedResult(c: { result?: string; result_note?: string; unpaid?: string[] }): string {
  const unpaid = c.result && c.unpaid?.length && "款项被银行退回，尚待重新付款。";
  return [c.result, unpaid, c.result_note].filter(Boolean).join(" ");
}
