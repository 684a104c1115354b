/** Finds a procedure in a table by kind. One from the library is listed without its district's prefix. */
export function lookUpKind<T>(table: Record<string, T>, kind: string): T | undefined {
  const key = [kind, kind.slice(kind.indexOf("-") + 1)].find((name) => Object.hasOwn(table, name));
  return key === undefined ? undefined : table[key];
}
