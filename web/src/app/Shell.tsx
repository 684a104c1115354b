import { Suspense } from "react";
import { matchPath, Outlet, ScrollRestoration, useLocation, useNavigation } from "react-router";
import { useOverflowWarning } from "../components/useOverflowWarning";
import { ForbiddenPage, Starting } from "./Fallbacks";
import { MainMenu, ViewMenu } from "./Menus";
import { isForbidden, menuOf } from "./menu";
import { useMe } from "./session";
import { TopBar } from "./TopBar";

/** These routes stay one page while their parameter changes: a list with a drawer, and sections with a menu. */
const lastingPages = ["/ops/:id?", "/admin/:section"];

/** The frame around every page of a signed-in user: the header and the menus. */
export function Shell() {
  useOverflowWarning();
  const me = useMe();
  const menu = menuOf(me);
  const navigation = useNavigation();
  const { pathname } = useLocation();
  const closed = isForbidden(me, pathname);
  // The page of another case, vote or contract begins anew, so that its forms hold nothing of the last one.
  const page = lastingPages.find((pattern) => matchPath(pattern, pathname)) ?? pathname;
  return (
    <div className="shell">
      <a className="skip" href="#main">
        跳到正文
      </a>
      <TopBar />
      <MainMenu entries={menu} />
      <ViewMenu entries={menu} />
      <main id="main" tabIndex={-1} className="main" aria-busy={navigation.state === "loading"}>
        <Suspense fallback={<Starting />}>{closed ? <ForbiddenPage /> : <Outlet key={page} />}</Suspense>
      </main>
      <ScrollRestoration getKey={(l) => l.pathname} />
    </div>
  );
}
