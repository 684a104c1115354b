import { useMutation, useQueryClient } from "@tanstack/react-query";
import { api, once } from "../../../api/client";
import type { Setup } from "../postTypes";

/** What each step's body gets. `onNext` opens the step after it. */
export interface StepProps {
  setup: Setup;
  onNext: () => void;
}

/** Saves a district's choices and reloads everything, since the menu and the catalogue depend on them. */
export function useChangeSetup(district: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (change: { in_use?: string[]; rules_checked?: boolean }) =>
      api.PUT("/api/v1/setup", { params: { header: once() }, body: { district, ...change } }),
    scope: { id: "setup" }, // quick clicks are saved in their order
    onSettled: () => client.invalidateQueries(),
  });
}
