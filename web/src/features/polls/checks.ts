import { api, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { Schemas } from "../../api/types";
import { useRead } from "../../components/useRead";

export function useSpotCheck(number: string) {
  return useRead(keys.poll(number, "spot-check"), () =>
    api.GET("/api/v1/polls/{number}/spot-check", { params: { path: { number } } }),
  );
}

export const recordCall = (number: string, body: Schemas["CallInput"]) =>
  api.POST("/api/v1/polls/{number}/spot-check", { params: { path: { number } }, body });

export const reissueLetter = (number: string, voter: string) =>
  api.POST("/api/v1/polls/{number}/letters/reissue", { params: { path: { number }, header: once() }, body: { voter } });
