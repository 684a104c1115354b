import { lazy, Suspense, useEffect, useState } from "react";
import { onReauthNeeded, type ReauthMethod } from "../api/reauth";

const ReauthDialog = lazy(() => import("./ReauthDialog"));

interface Asked {
  proof: ReauthMethod;
  answer: (shown: boolean) => void;
}

/** Shows the re-authentication dialog when the server requires it for an irreversible action. */
export function ReauthPrompt() {
  const [asked, setAsked] = useState<Asked>();
  useEffect(() => onReauthNeeded((proof) => new Promise((answer) => setAsked({ proof, answer }))), []);
  if (!asked) {
    return null;
  }
  const close = (shown: boolean) => {
    asked.answer(shown);
    setAsked(undefined);
  };
  return (
    <Suspense>
      <ReauthDialog proof={asked.proof} onClose={close} />
    </Suspense>
  );
}
