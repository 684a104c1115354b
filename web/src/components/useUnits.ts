import { useQuery } from "@tanstack/react-query";
import { api, data } from "../api/client";
import { keys } from "../api/keys";
import { labelled } from "../lib/units";

/** All units. Namesakes carry the name of their street. */
export function useUnits() {
  return useQuery({
    queryKey: keys.units,
    queryFn: async () => labelled(await data(api.GET("/api/v1/units"))),
    staleTime: 60_000,
  });
}
