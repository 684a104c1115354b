import { Button } from "antd";
import type { ReactNode } from "react";
import { EmptyState } from "./Loaded";
import { LoadedPages } from "./LoadedList";
import { PageHead } from "./PageHead";
import { useFilters } from "./useFilters";
import type { Pages } from "./usePages";

interface Props<T> {
  /** What is listed: 办件. */
  title: string;
  hint: string;
  /** Beside the title. */
  actions?: ReactNode;
  filters: ReactNode;
  pages: Pages<T>;
  /** What would be here, and how to find more when the filters leave nothing. */
  empty: string;
  /** The heading of an empty list, where “还没有” before the title would be untrue. */
  emptyTitle?: string;
  widen: string;
  children: (rows: T[]) => ReactNode;
  /** Content shown above the list, such as drafts. */
  above?: ReactNode;
  /** Content shown below the list, such as totals. */
  below?: ReactNode;
}

/** The layout of a list page: heading, filters kept in the URL, paginated rows and an empty state. */
export function ListPage<T>(props: Props<T>) {
  const { title, hint, actions, filters, pages, empty, emptyTitle, widen, children, above, below } = props;
  const [search, set] = useFilters();
  const names = [...search.keys()];
  const filtered = names.some((name) => name !== "sort");
  return (
    <div className="page">
      <PageHead title={title} help={hint}>
        {actions}
      </PageHead>
      <search className="filters" aria-label={`筛选${title}`}>
        {filters}
      </search>
      {above}
      <div className="panel">
        <LoadedPages
          pages={pages}
          rows={8}
          empty={
            <EmptyState
              title={filtered ? `没有符合条件的${title}` : (emptyTitle ?? `还没有${title}`)}
              hint={filtered ? `可以放宽筛选条件；${widen}` : empty}
              action={
                filtered && (
                  <Button onClick={() => set(Object.fromEntries(names.map((name) => [name, undefined])))}>
                    清除筛选
                  </Button>
                )
              }
            />
          }
        >
          {children}
        </LoadedPages>
      </div>
      {below}
    </div>
  );
}
