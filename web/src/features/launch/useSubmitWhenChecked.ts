import { App } from "antd";
import { useEffect, useRef } from "react";

interface Submission {
  /** What would be sent now. */
  content: unknown;
  /** The check has answered for the form as it is now. */
  judged: boolean;
  /** The check could not be asked. */
  failed?: boolean;
  ready: boolean;
  send: () => void;
}

/**
 * Returns the handler of the submit button. A press just after typing waits for the check. A further edit or a new
 * proposed value cancels it, so that nothing is sent that the user has not seen.
 */
export function useSubmitWhenChecked({ content, judged, failed, ready, send }: Submission) {
  const { message } = App.useApp();
  const now = JSON.stringify(content);
  const pressedFor = useRef<string>(undefined);
  useEffect(() => {
    if (pressedFor.current && pressedFor.current !== now) {
      message.warning("表单内容已变化，请核对后提交。");
    }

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
