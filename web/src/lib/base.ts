/**
 * The path below which the product is served: "/gongzhi", or "" at the root of a host. It is chosen when the server starts, and read from
 * the address of this script.
 */
export const base = import.meta.env.PROD ? new URL(import.meta.url).pathname.replace(/\/assets\/[^/]*$/, "") : "";

/** A path of the product as the browser must ask for it. The router's links and the API client add the base themselves. */
export function withBase(path: string): string {
  return base + path;
}

/** The full URL of a path of the product, to copy or print. */
export function fullUrl(path: string): string {
  return window.location.origin + withBase(path);
}

/** Adds the base to the address of a page that was opened without it: on the server itself, or from a link older than the gateway. */
export function enterBase(): void {
  const { pathname, search, hash } = window.location;
  if (!`${pathname}/`.startsWith(`${base}/`)) {
    window.history.replaceState(window.history.state, "", withBase(pathname) + search + hash);
  }
}
