import { useSyncExternalStore } from "react";

const narrow = () => window.matchMedia("screen and (max-width: 767px)");

function subscribe(changed: () => void) {
  const query = narrow();
  query.addListener(changed); // the oldest supported browsers lack addEventListener here
  return () => query.removeListener(changed);
}

/** Whether the screen is a phone's, by the same width as in the style sheets. */
export function useIsNarrow(): boolean {
  return useSyncExternalStore(subscribe, () => narrow().matches);
}
