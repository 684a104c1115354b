import { useQueryClient } from "@tanstack/react-query";
import { api, once } from "../../../api/client";
import { useQueuedWrite } from "../../../api/useWrite";
import { type Setup, setupKey } from "../postTypes";

/** What each step's body gets. `onNext` opens the step after it. */
export interface StepProps {
  setup: Setup;
  onNext: () => void;
}

/** Saves a district's choices and reloads everything, since the menu and the catalogue depend on them. */
export function useChangeSetup(setup: Setup) {
  const client = useQueryClient();
  return useQueuedWrite("setup", [], (change: { in_use?: string[]; rules_checked?: boolean }) => {
    const loaded = client.getQueriesData<Setup>({ queryKey: setupKey, type: "active" }).map(([, one]) => one);
    const { district, revision } = loaded.find((one) => one?.district === setup.district) ?? setup;
    return api.PUT("/api/v1/setup", { params: { header: once() }, body: { district, revision, ...change } });
  });
}
