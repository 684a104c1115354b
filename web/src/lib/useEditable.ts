import { useState } from "react";

/**
 * State for a text that the user edits, and that follows `value` when that changes. An effect would not do: it runs after the
 * first paint, and erases what was typed by then.
 */
export function useEditable(value: string): [string, (text: string) => void] {
  const [text, setText] = useState(value);
  const [followed, setFollowed] = useState(value);
  if (value !== followed) {
    setFollowed(value);
    setText(value);
  }
  return [text, setText];
}
