/** The text of a number field in half-width characters, without separators and units. */
export function numberText(typed: string): string {
  return typed
    .normalize("NFKC")
    .replace(/\u3002/g, ".")
    .replace(/[^\w.-]+/g, "");
}
