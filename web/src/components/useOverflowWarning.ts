import { App } from "antd";
import { useEffect } from "react";
import { watchOverflow } from "../lib/overflow";

/** Warns whenever a field of the page drops pasted, dictated or typed text at its `maxLength`, which browsers do in silence. */
export function useOverflowWarning() {
  const { message } = App.useApp();
  useEffect(
    () =>
      watchOverflow((limit, lost) => {
        const content = `本字段最多 ${limit} 个字，最后 ${lost} 个字未录入。请删减后重新填写。`;
        message.open({ key: "overflow", type: "warning", content, duration: 15 });
      }),
    [message],
  );
}
