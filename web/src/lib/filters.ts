/** Applies changes to the URL's query, dropping empty values. Filters are kept in the URL so that links can be shared. */
export function withFilter(search: URLSearchParams, changes: Record<string, string | undefined>): URLSearchParams {
  const next = new URLSearchParams(search);
  for (const [name, value] of Object.entries(changes)) {
    if (value) {
      next.set(name, value);
    } else {
      next.delete(name);
    }
  }
  return next;
}

/** Returns a parameter's value if it is one of the allowed ones. */
export function oneOf<T extends string>(value: string | null, words: readonly T[]): T | undefined {
  return words.find((w) => w === value);
}

/** Drops unset values from a query: the server refuses empty and unknown parameters. */
export function compact<T extends Record<string, unknown>>(query: T): Partial<T> {
  return Object.fromEntries(
    Object.entries(query).filter(([, v]) => v !== undefined && v !== "" && v !== false),
  ) as Partial<T>;
}
