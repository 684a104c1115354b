import { PlusOutlined } from "@ant-design/icons";
import { Fragment, type ReactNode } from "react";
import { Link, NavLink, useLocation } from "react-router";
import { requiredTasks } from "./firstPage";
import { isAt, type MenuEntry, viewAt } from "./menu";
import { useMe } from "./session";
import { useCounts } from "./TopBar";

/** The menu at the left. On phones the same links are the bottom bar. */
export function MainMenu({ entries }: { entries: MenuEntry[] }) {
  const { pathname } = useLocation();
  const launches = useMe().menu.includes("launch");
  const counts = useCounts().data;
  const todo = counts ? requiredTasks(counts) + (counts.duties ?? 0) : 0;
  return (
    <nav className="side" aria-label="主菜单">
      <div className="menu">
        {launches && (
          <NavLink to="/launch" className="entry entry-launch">
            <PlusOutlined aria-hidden />
            <span>
              发起<span className="only-wide">事项</span>
            </span>
          </NavLink>
        )}
        <Grouped items={entries}>
          {(entry) => {
            const to = entry.views[0]?.to ?? "/";
            return (
              <Link to={to} className="entry" aria-current={isAt(entry, pathname) ? "true" : undefined}>
                <span aria-hidden>
                  <entry.Icon />
                </span>
                <span>{entry.label}</span>
                {to === "/desk" && todo > 0 && <span className="entry-count num">{todo > 99 ? "99+" : todo}</span>}
              </Link>
            );
          }}
        </Grouped>
      </div>
    </nav>
  );
}

/** The views of the entry that is open: a row above the page, or a second column if they have groups. */
export function ViewMenu({ entries }: { entries: MenuEntry[] }) {
  const { pathname } = useLocation();
  const entry = entries.find((e) => viewAt(e, pathname));
  if (!entry || entry.views.length < 2) {
    return null;
  }
  const shown = viewAt(entry, pathname);
  return (
    <nav className={entry.views.some((v) => v.group) ? "views views-column" : "views"} aria-label={entry.label}>
      <div className="menu">
        <Grouped items={entry.views}>
          {(view) => (
            <Link to={view.to} className="entry" aria-current={view === shown ? "page" : undefined}>
              {view.label}
            </Link>
          )}
        </Grouped>
      </div>
    </nav>
  );
}

/** Draws the items, and the name of each group before its first item. */
function Grouped<Item extends { label: string; group?: string }>(props: {
  items: Item[];
  children: (item: Item) => ReactNode;
}) {
  return props.items.map((item, i) => (
    <Fragment key={item.label}>
      {item.group !== props.items[i - 1]?.group && <p className="menu-group">{item.group}</p>}
      {props.children(item)}
    </Fragment>
  ));
}
