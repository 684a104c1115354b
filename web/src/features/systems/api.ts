import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { App } from "antd";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { components } from "../../api/schema";

type S = components["schemas"];

export type Systems = S["ServiceAccounts"];
export type System = S["ServiceAccountView"];
export type Settings = Omit<S["NewServiceAccount"], "code">;
export type Subscription = S["SubscriptionView"];
export type Push = S["Push"];
export type Scope = System["scopes"][number];

export const systemsKey = ["systems"] as const;

export const scopes: Record<Scope, [title: string, hint: string]> = {
  "cases:start": ["发起办件", "仅可发起下方选定的事项"],
  "cases:read": ["查阅本单位的办件", "含下级单位的办件；所属单位为区时，可查阅全区办件"],
  "tasks:answer": ["答复交办的环节", "事项中指定由该系统答复的环节"],
};

/** The service accounts that the user may see. The counts of pushes change by themselves, so a page may poll. */
export function useSystems(refetchInterval?: number) {
  return useQuery({ queryKey: systemsKey, queryFn: () => data(api.GET("/api/v1/service-accounts")), refetchInterval });
}

/** A write behind one button. It shows its refusal, or the text that it returns, and reloads the accounts. */
export function useSystemWrite(write: () => Promise<string | undefined>) {
  const client = useQueryClient();
  const { message } = App.useApp();
  return useMutation({
    mutationFn: write,
    onSuccess: (done) => void (done && message.success(done)),
    onError: (error) => void message.warning(errorMessage(error), 8),
    onSettled: () => client.invalidateQueries({ queryKey: systemsKey }),
  });
}

export function eventTitle(all: Systems, type: string): string {
  if (type === "system.restored") return "数据已从备份恢复";
  return type === "ping" ? "测试事件" : (all.events.find((e) => e.type === type)?.title ?? type);
}
