import { useEffect, useRef } from "react";
import { useEditable } from "../lib/useEditable";
import { Problem, Screen } from "./Screen";

interface Props {
  code: string;
  busy: boolean;
  problem?: string;
  onOpen: (code: string) => void;
}

/** Asks a voter for the personal voting code from their letter. */
export function CodeScreen({ code, busy, problem, onOpen }: Props) {
  const [text, setText] = useEditable(code);
  const field = useRef<HTMLInputElement>(null);
  // The error is tied to the field, so that a screen reader reads it there again.
  useEffect(() => {
    if (problem) {
      field.current?.focus();
    }
  }, [problem]);
  return (
    <Screen title="输入投票码">
      <p id="code-hint">投票码印在发给您的信上，共 16 位，四位一组。也可直接扫描信上的二维码。</p>
      <form
        noValidate
        onSubmit={(e) => {
          e.preventDefault();
          onOpen(text);
        }}
      >
        <label className="r-label" htmlFor="code">
          投票码
        </label>
        <input
          id="code"
          ref={field}
          className="r-input"
          value={text}
          readOnly={busy} // what is typed now would be lost when the ballot of the former code opens
          onChange={(e) => setText(e.target.value)}
          aria-describedby={problem ? "code-problem code-hint" : "code-hint"}
          aria-invalid={problem ? true : undefined}
          autoComplete="off"
          autoCapitalize="characters"
          autoCorrect="off"
          spellCheck={false}
          maxLength={40}
        />
        {problem && <Problem id="code-problem">{problem}</Problem>}
        <button type="submit" className="r-button r-main-button" disabled={busy}>
          {busy ? "正在打开…" : "下一步"}
        </button>
      </form>
      <p className="r-quiet">如未收到信或投票码无法使用，请联系本社区或业主委员会，也可改用纸质表决票。</p>
    </Screen>
  );
}
