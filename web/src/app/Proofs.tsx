import { lazy, Suspense, useEffect, useState } from "react";
import { onProofNeeded, type Proof } from "../api/proof";

const ProofDialog = lazy(() => import("./ProofDialog"));

interface Asked {
  proof: Proof;
  answer: (shown: boolean) => void;
}

/** Shows the re-authentication dialog when the server requires it for an irreversible action. */
export function Proofs() {
  const [asked, setAsked] = useState<Asked>();
  useEffect(() => onProofNeeded((proof) => new Promise((answer) => setAsked({ proof, answer }))), []);
  if (!asked) {
    return null;
  }
  const close = (shown: boolean) => {
    asked.answer(shown);
    setAsked(undefined);
  };
  return (
    <Suspense>
      <ProofDialog proof={asked.proof} onClose={close} />
    </Suspense>
  );
}
