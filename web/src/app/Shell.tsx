import { type ReactNode, Suspense } from "react";
import { NavLink, Outlet, ScrollRestoration, useLocation, useNavigation } from "react-router";
import { ForbiddenPage, Starting } from "./Fallbacks";
import type { MenuEntry } from "./feature";
import { More } from "./More";
import { bottomOf, isForbidden, menuOf } from "./menu";
import { useMe } from "./session";
import { TopBar } from "./TopBar";

export function Shell() {
  const me = useMe();
  const menu = menuOf(me);
  const bar = bottomOf(menu);
  const navigation = useNavigation();
  const closed = isForbidden(me, useLocation().pathname);
  return (
    <div className="shell">
      <a className="skip" href="#main">
        跳到正文
      </a>
      <TopBar />
      <nav className="side" aria-label="主菜单">
        <MenuList entries={menu} />
      </nav>
      <main id="main" tabIndex={-1} className="main" aria-busy={navigation.state === "loading"}>
        <Suspense fallback={<Starting />}>{closed ? <ForbiddenPage /> : <Outlet />}</Suspense>
      </main>
      <nav className="bottom" aria-label="常用入口">
        <MenuList entries={bar}>
          {menu.length > bar.length && <More entries={menu.filter((e) => !bar.includes(e))} />}
        </MenuList>
      </nav>
      <ScrollRestoration getKey={(l) => l.pathname} />
    </div>
  );
}

function MenuList({ entries, children }: { entries: MenuEntry[]; children?: ReactNode }) {
  return (
    <ul className="menu">
      {entries.map((e) => (
        <li key={e.key}>
          <NavLink to={e.to} className={({ isActive }) => (isActive ? "entry entry-on" : "entry")}>
            <span aria-hidden>
              <e.Icon />
            </span>
            <span>{e.label}</span>
          </NavLink>
        </li>
      ))}
      {children}
    </ul>
  );
}
