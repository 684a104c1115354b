import { useEffect, useRef } from "react";

interface Submission {
  /** What would be sent now. */
  content: unknown;
  /** The check has answered for the form as it is now. */
  judged: boolean;
  /** The check could not be asked. */
  failed: boolean;
  ready: boolean;
  send: () => void;
}

/** Returns the handler of the submit button. A press just after typing waits for the check; a further edit cancels it. */
export function useSubmitWhenChecked({ content, judged, failed, ready, send }: Submission) {
  const now = JSON.stringify(content);
  const pressedFor = useRef<string>(undefined);
  useEffect(() => {
    const isPressed = pressedFor.current === now && !failed;
    if (judged || !isPressed) {
      pressedFor.current = undefined;
    }
    if (isPressed && judged && ready) {
      send();
    }
  });
  return () => {
    pressedFor.current = ready || judged ? undefined : now;
    if (ready) {
      send();
    }
  };
}
