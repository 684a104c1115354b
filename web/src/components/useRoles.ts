import { useQuery } from "@tanstack/react-query";
import { api, data } from "../api/client";
import { keys } from "../api/keys";

/** Loads the roles that a post can have, in display order. */
export function useRoles() {
  return useQuery({
    queryKey: keys.roles,
    queryFn: () => data(api.GET("/api/v1/roles")),
    staleTime: Number.POSITIVE_INFINITY,
  });
}
