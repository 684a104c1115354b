import { useQuery } from "@tanstack/react-query";
import { api, data } from "./client";
import { keys } from "./keys";
import type { components } from "./schema";
import type { FormData } from "./types";

/** A filing or an answer that an assistant has written for a colleague to submit (代拟). */
export type Preparation = components["schemas"]["PreparationView"];

/** Below the key of tasks, so that live updates reload it. */
export const preparationsKey = keys.tasks("preparations");

/** Loads the user's preparations. Handing one over is no event of a case, so it polls. */
export function usePreparations() {
  return useQuery({
    queryKey: preparationsKey,
    queryFn: () => data(api.GET("/api/v1/preparations")),
    staleTime: 0,
    refetchInterval: 30_000,
  });
}

/** Names the version of a preparation that the user has read. */
export const refOf = ({ id, version }: Preparation) => ({ id, version });

/** The form of a preparation, which the API's document leaves untyped. */
export const formOfPreparation = (p?: Preparation) => p?.content.form as FormData | undefined;
