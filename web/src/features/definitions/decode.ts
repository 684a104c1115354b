/** The text of a file as an office's editor may have saved it: UTF-8 or UTF-16, with a mark or without, or GBK. */
export function textOf(bytes: Uint8Array): string {
  // The server takes no control character in a text, and Windows ends its lines with one.
  return decoded(bytes).replace(/\r\n?/g, "\n");
}

/** A text without what cannot be seen and the server refuses. It comes along when words are pasted from a document or a chat. */
export function printable(text: string): string {
  return text.replace(/(?![\n\t])[\p{Cc}\u2028-\u202e\u2066-\u2069\ufeff\ufffd]/gu, "");
}

function decoded(bytes: Uint8Array): string {
  const [first, second] = bytes;
  // Without a mark: a definition has many Latin letters, and half of each is a zero.
  const zeros = (parity: number) => bytes.filter((b, i) => b === 0 && i % 2 === parity).length > bytes.length / 8;
  if ((first === 0xff && second === 0xfe) || zeros(1)) {
    return new TextDecoder("utf-16le").decode(bytes);
  }
  if ((first === 0xfe && second === 0xff) || zeros(0)) {
    return new TextDecoder("utf-16be").decode(bytes);
  }
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("gb18030").decode(bytes);
  }
}
