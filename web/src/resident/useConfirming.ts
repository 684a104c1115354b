import { useCallback, useEffect, useState } from "react";

/**
 * Says whether the confirmation of a ballot is shown. It has its own entry in the browser's history, so that the Back
 * button returns to the choices. `close` removes that entry, because it holds the voting code.
 */
export function useConfirming(atFirst: boolean) {
  const [isConfirming, setConfirming] = useState(atFirst);

  useEffect(() => {
    if (!isConfirming) {
      return;
    }
    if (!window.history.state?.confirms) {
      window.history.scrollRestoration = "manual"; // each screen begins at its top
      window.history.pushState({ ...window.history.state, confirms: true }, "");
    }

    const goBack = () => setConfirming(false);
    window.addEventListener("popstate", goBack);
    return () => window.removeEventListener("popstate", goBack);
  }, [isConfirming]);

  const close = useCallback(() => {
    setConfirming(false);
    if (window.history.state?.confirms) {
      window.history.back();
    }
  }, []);
  return { isConfirming, open: () => setConfirming(true), close };
}
