/** How many rows a list gives at once, at most. */
const page = 200;

/** Fetches all pages of a list. A page shorter than the limit is the last one. */
export async function fetchAllPages<T>(
  read: (query: { after?: string; limit: number }) => Promise<T[]>,
  idOf: (row: T) => string,
): Promise<T[]> {
  const all: T[] = [];
  for (;;) {
    const last = all.at(-1);
    const rows = await read({ limit: page, ...(last && { after: idOf(last) }) });
    all.push(...rows);
    if (rows.length < page) {
      return all;
    }
  }
}
