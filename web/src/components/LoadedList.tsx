import type { ReactNode } from "react";
import { type Asked, Loaded } from "./Loaded";
import { LoadMore } from "./LoadMore";
import type { Pages } from "./usePages";

interface Props<T> {
  /** The lines of the skeleton. */
  rows?: number;
  /** Shown in place of a list without items. */
  empty: ReactNode;
  children: (items: T[]) => ReactNode;
}

/** Like `Loaded`, for a list that may be empty. */
export function LoadedList<T>({ query, rows, empty, children }: Props<T> & { query: Asked<T[]> }) {
  return (
    <Loaded query={query} rows={rows}>
      {(items) => (items.length === 0 ? empty : children(items))}
    </Loaded>
  );
}

/** Like `LoadedList`, with a button below the list that loads its next page. */
export function LoadedPages<T>({
  pages,
  rows,
  empty,
  total,
  children,
}: Props<T> & { pages: Pages<T>; total?: string }) {
  return (
    <LoadedList query={pages} rows={rows} empty={empty}>
      {(items) => (
        <>
          {children(items)}
          <LoadMore pages={pages} total={total} />
        </>
      )}
    </LoadedList>
  );
}
