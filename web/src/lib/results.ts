/** Returns the result of a closed case with its note, which says that a correction or a ruling has followed. */
export function notedResult(c: { result?: string; result_note?: string }): string {
  return [c.result, c.result_note].filter(Boolean).join(" ");
}
