// Stands in for react-router on the task page (vite.task.config.ts), which has four addresses. The build fails if one of its forms imports
// something that is missing here.
import {
  type ComponentProps,
  createContext,
  type MouseEvent,
  type ReactNode,
  useContext,
  useEffect,
  useMemo,
  useSyncExternalStore,
} from "react";
import { base, withBase } from "../../lib/base";

interface Options {
  replace?: boolean;
  state?: unknown;
}

/** The address of a target, which is a path of the product or only a query. */
const hrefOf = (to: string) => (to.startsWith("/") ? withBase(to) : to);

function navigate(to: string, { replace, state }: Options = {}): void {
  // react-router keeps the state under this name, and reads it if the console opens at the same place.
  window.history[replace ? "replaceState" : "pushState"]({ usr: state }, "", hrefOf(to));
  window.dispatchEvent(new PopStateEvent("popstate"));
}

function subscribe(changed: () => void) {
  window.addEventListener("popstate", changed);
  return () => window.removeEventListener("popstate", changed);
}

export function useLocation() {
  const { pathname, search, hash } = new URL(useSyncExternalStore(subscribe, () => window.location.href));
  const state: unknown = window.history.state?.usr;
  return { pathname: pathname.slice(base.length), search, hash, state };
}

export const useNavigate = () => navigate;

export function useSearchParams() {
  const { search } = useLocation();
  return useMemo(() => [new URLSearchParams(search)] as const, [search]);
}

/** The task page has no error routes. */
export const useRouteError = () => undefined;

export function Navigate({ to, replace }: { to: string } & Options) {
  useEffect(() => navigate(to, { replace }), [to, replace]);
  return null;
}

type LinkProps = ComponentProps<"a"> & Options & { to: string; preventScrollReset?: boolean };

export function Link({ to, replace, state, preventScrollReset: _scroll, onClick, ...rest }: LinkProps) {
  const follow = (e: MouseEvent<HTMLAnchorElement>) => {
    onClick?.(e);
    if (!e.defaultPrevented && !rest.target && !e.ctrlKey && !e.metaKey) {
      e.preventDefault();
      navigate(to, { replace, state });
    }
  };
  return <a {...rest} href={hrefOf(to)} onClick={follow} />;
}

/** Holds what `Outlet` draws. */
export const OutletContext = createContext<ReactNode>(null);

export const Outlet = () => useContext(OutletContext);
