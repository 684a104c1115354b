import { useQuery, useQueryClient } from "@tanstack/react-query";
import { App } from "antd";
import { createContext, useContext, useEffect, useState } from "react";
import { api, data, once } from "../api/client";
import { ApiError } from "../api/errors";
import { keys } from "../api/keys";
import type { Me } from "../api/types";
import { withBase } from "../lib/base";
import { isFramed } from "../lib/frame";
import { forgetDraftsAtSignOut } from "../lib/unsentDrafts";
import { notifyOtherTabs, onOtherTab } from "./tabs";

/** The navigation state that tells the login page that the session has just expired. */
export const expired = "expired";

export function useMeQuery() {
  return useQuery({ queryKey: keys.me, queryFn: () => data(api.GET("/api/v1/session")), staleTime: 60_000 });
}

export const MeContext = createContext<Me | undefined>(undefined);

/** The signed-in user. Usable only below SignedIn. */
export function useMe(): Me {
  const me = useContext(MeContext);
  if (!me) {
    throw new Error("useMe outside of SignedIn");
  }
  return me;
}

/** Returns a function that signs out, or tells the user that the session lives on. */
export function useSignOut() {
  const client = useQueryClient();
  const { modal } = App.useApp();
  const leave = (url?: string) => {
    notifyOtherTabs();
    client.clear();
    forgetDraftsAtSignOut();
    if (url && isFramed()) {
      window.open(url, "_blank", "noopener"); // identity providers refuse to be shown in frames
    }
    window.location.assign(url && !isFramed() ? url : withBase("/login"));
  };
  return async () => {
    try {
      leave((await data(api.DELETE("/api/v1/sso/session", {}))).url);
    } catch (error) {
      if (error instanceof ApiError && error.status === 401) {
        leave();
        return;
      }
      modal.error({
        title: "退出失败，您仍处于登录状态",
        content: "请重试。如仍无法退出，请在离开前清除浏览器的 Cookie，并告知运维人员。",
      });
    }
  };
}

export function useSwitchPost() {
  const client = useQueryClient();
  return async (post: string) => {
    const me = await data(api.PUT("/api/v1/session/post", { params: { header: once() }, body: { post } }));
    client.setQueryData(keys.me, me);
    notifyOtherTabs();
    await client.invalidateQueries(); // defaults and checks depend on the preferred post
    notifyOtherTabs();
  };
}

/**
 * Clears cached data and reloads the user when another tab changes the session. Returns the number of such changes, for
 * use as a key that resets open forms.
 */
export function useOtherTabs(): number {
  const client = useQueryClient();
  const { message, notification } = App.useApp();
  const [times, setTimes] = useState(0);
  useEffect(
    () =>
      onOtherTab(() => {
        message.destroy();
        notification.destroy();
        const me = client.getQueryCache().find({ queryKey: keys.me });
        client.removeQueries({ predicate: (query) => query !== me });
        client.resetQueries({ queryKey: keys.me });
        setTimes((n) => n + 1);
      }),
    [client, message, notification],
  );
  return times;
}
