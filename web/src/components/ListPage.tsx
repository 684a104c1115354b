import { Button } from "antd";
import type { ReactNode } from "react";
import { EmptyState } from "./Loaded";
import { LoadedPages } from "./LoadedList";
import { PageHead } from "./PageHead";
import { PartialNotice } from "./PartialNotice";
import { useFilters } from "./useFilters";
import type { Pages } from "./usePages";

interface Props<T> {
  /** The name of what is listed, such as 办件 (cases). */
  title: string;
  /** The line of help. A list without it is named by the menu above it, and shows no heading. */
  hint?: string;
  /** Buttons beside the title, or else beside the filters. */
  actions?: ReactNode;
  filters: ReactNode;
  pages: Pages<T>;
  /** The hint for an empty list. If the filters have left nothing, `widen` is shown instead. */
  empty: string;
  /** The heading of an empty list, for when the default “还没有” (none yet) with the title would be untrue. */
  emptyTitle?: string;
  widen: string;
  children: (rows: T[]) => ReactNode;
  /** Content shown above the list, such as drafts. */
  above?: ReactNode;
  /** Content shown below the list, such as totals. */
  below?: ReactNode;
  /** The last line of the list, in place of the number of its rows. */
  footer?: ReactNode;
}

/** The layout of a list page: heading, filters kept in the URL, paginated rows and an empty state. */
export function ListPage<T>(props: Props<T>) {
  const { title, hint, actions, filters, pages, empty, emptyTitle, widen, children, above, below, footer } = props;
  const [search, set] = useFilters();
  const names = [...search.keys()];
  const filtered = names.some((name) => name !== "sort");
  const nothingToSee = { title: `暂无您可查看的${title}` };
  const nothingFound = { title: `暂无符合条件的${title}`, hint: `可以放宽筛选条件；${widen}` };
  const nothingYet = { title: emptyTitle ?? `暂无${title}`, hint: empty };
  const nothing = filtered ? nothingFound : nothingYet;
  return (
    <div className="page list-page">
      {hint ? (
        <PageHead title={title} help={hint}>
          {actions}
        </PageHead>
      ) : (
        <h1 className="visually-hidden">{title}</h1>
      )}
      <search className="filters" aria-label={`筛选${title}`}>
        {filters}
        {!hint && <div className="page-actions">{actions}</div>}
      </search>
      <PartialNotice text={pages.partial} />
      {above}
      <div className="panel">
        <LoadedPages
          pages={pages}
          rows={8}
          total={footer ? "" : undefined}
          empty={
            <EmptyState
              {...(pages.partial ? nothingToSee : nothing)}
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
        {footer}
      </div>
      {below}
    </div>
  );
}
