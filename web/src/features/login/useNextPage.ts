import { useQueryClient } from "@tanstack/react-query";
import { useEffect } from "react";
import { useNavigate, useSearchParams } from "react-router";
import { onOtherTab } from "../../app/tabs";

/** Only a page of this console: an address from a link must not lead elsewhere. */
export function safeNext(next: string | null): string {
  return next && /^\/(?![/\\])/.test(next) && !next.startsWith("/login") ? next : "/";
}

/** Returns the page to open after signing in, and opens it when the user signs in in another tab. */
export function useNextPage(): string {
  const next = safeNext(useSearchParams()[0].get("next"));
  const navigate = useNavigate();
  const client = useQueryClient();
  useEffect(
    () =>
      onOtherTab(() => {
        client.clear();
        navigate(next, { replace: true });
      }),
    [client, navigate, next],
  );
  return next;
}
