import { api } from "../../api/client";
import type { components } from "../../api/schema";
import { useRead } from "../../components/useRead";

type S = components["schemas"];

export type BuiltInPost = S["BuiltInPost"];
export type CustomPost = S["CustomPostView"];
export type PostNeed = S["PostNeed"];
export type Setup = S["Setup"];

/** Below the key of accounts, so that every appointment reloads them. */
export const postTypesKey = ["users", "", "post-types"] as const;
export const setupKey = ["users", "", "setup"] as const;

/** Loads the built-in and custom posts to which the administrator can appoint. */
export function usePostTypes() {
  return useRead(postTypesKey, () => api.GET("/api/v1/post-types"));
}

/** Lists the names of a custom post's duties. */
export function dutyNames(duties: string[], builtIn: BuiltInPost[]): string {
  return duties.map((d) => builtIn.find((b) => b.role === d)?.name ?? d).join("、") || "未配置职责";
}

/** The levels that a custom post can have. */
export const levelNames = { community: "社区", street: "街道", department: "区级部门" };
