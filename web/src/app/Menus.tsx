import { AppstoreOutlined, PlusOutlined } from "@ant-design/icons";
import { Dropdown, type MenuProps } from "antd";
import { Fragment, type ReactNode } from "react";
import { Link, NavLink, useLocation, useNavigate } from "react-router";
import { HandbookLink } from "../components/HandbookLink";
import { useIsNarrow } from "../components/useIsNarrow";
import { Inbox } from "../features/inbox/Inbox";
import { requiredTasks } from "./firstPage";
import { isAt, type MenuEntry, viewAt } from "./menu";
import { useMe } from "./session";
import { useCounts } from "./TopBar";
import { useAccountItems } from "./useAccountItems";

/** The menu at the left, or on a phone the bottom bar. */
export function MainMenu({ entries }: { entries: MenuEntry[] }) {
  const isNarrow = useIsNarrow();
  return (
    <nav className="side" aria-label="主菜单">
      <div className="menu">{isNarrow ? <BottomEntries entries={entries} /> : <SideEntries entries={entries} />}</div>
    </nav>
  );
}

function SideEntries({ entries }: { entries: MenuEntry[] }) {
  return (
    <>
      {useMe().menu.includes("launch") && (
        <NavLink to="/launch" className="entry entry-launch">
          <PlusOutlined aria-hidden />
          发起事项
        </NavLink>
      )}
      <Grouped items={entries}>{(entry) => <EntryLink entry={entry} />}</Grouped>
    </>
  );
}

/** The first two entries, the messages, and a menu with everything else. */
function BottomEntries({ entries }: { entries: MenuEntry[] }) {
  const me = useMe();
  const { pathname } = useLocation();
  const navigate = useNavigate();
  const others = entries.slice(2);
  const launch = { key: "/launch", label: "发起事项", onClick: () => navigate("/launch") };
  const items: MenuProps["items"] = [
    ...(me.menu.includes("launch") ? [launch] : []),
    ...others.map((entry) => ({ key: entry.label, label: entry.label, onClick: () => navigate(pathOf(entry)) })),
    { key: "handbook", label: <HandbookLink /> },
    { type: "divider" },
    { type: "group", key: "name", label: me.user.name },
    ...useAccountItems(),
  ];

  return (
    <>
      {entries.slice(0, 2).map((entry) => (
        <EntryLink key={entry.label} entry={entry} />
      ))}
      <Inbox counts={useCounts().data} />
      <Dropdown menu={{ items, className: "more-menu" }} trigger={["click"]} placement="topRight">
        <button
          type="button"
          className="entry"
          aria-label={`更多，${me.user.name}，打开菜单`}
          aria-current={others.some((entry) => isAt(entry, pathname)) ? "true" : undefined}
        >
          <AppstoreOutlined aria-hidden />
          更多
        </button>
      </Dropdown>
    </>
  );
}

const pathOf = (entry: MenuEntry) => entry.views[0]?.to ?? "/";

function EntryLink({ entry }: { entry: MenuEntry }) {
  const { pathname } = useLocation();
  const counts = useCounts().data;
  const todo = counts ? requiredTasks(counts) + (counts.duties ?? 0) : 0;
  const to = pathOf(entry);
  return (
    <Link to={to} className="entry" aria-current={isAt(entry, pathname) ? "true" : undefined}>
      <span aria-hidden>
        <entry.Icon />
      </span>
      <span>{entry.label}</span>
      {to === "/desk" && todo > 0 && <span className="entry-count num">{todo > 99 ? "99+" : todo}</span>}
    </Link>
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
