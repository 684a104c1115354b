import { useRef, useState } from "react";
import { Problem, Screen } from "../Screen";
import { follow, whyNotRead } from "./api";
import { codeProblem, plainCode } from "./code";
import type { Navigate } from "./place";

/**
 * Asks for the lookup code with which a resident follows a report. `typed` is an incomplete code from a link, if any.
 */
export function CodeScreen({ typed = "", go }: { typed?: string; go: Navigate }) {
  const [text, setText] = useState(typed);
  const [problem, setProblem] = useState(typed ? codeProblem(typed) : undefined);
  const [busy, setBusy] = useState(false);
  const field = useRef<HTMLInputElement>(null);

  const open = async () => {
    const code = plainCode(text);
    setProblem(undefined);
    setBusy(true);
    const wrong = codeProblem(text) ?? (await follow(code).then(() => undefined, whyNotRead));
    setBusy(false);
    if (wrong) {
      setProblem(wrong);
      field.current?.focus();
    } else if (field.current) {
      go({ at: "follow", code }, "instead");
    }
  };

  return (
    <Screen title="输入查询码">
      <p id="code-hint">查询码是提交后获得的 16 位数字，四位一组，无需输入空格。</p>
      <form
        noValidate
        onSubmit={(e) => {
          e.preventDefault();
          void open();
        }}
      >
        <label className="r-label" htmlFor="code">
          查询码
        </label>
        <input
          id="code"
          ref={field}
          className="r-input"
          value={text}
          onChange={(e) => setText(e.target.value)}
          aria-describedby={problem ? "code-problem code-hint" : "code-hint"}
          aria-invalid={problem ? true : undefined}
          inputMode="numeric"
          autoComplete="off"
          maxLength={64}
        />
        {problem && <Problem id="code-problem">{problem}</Problem>}
        <button type="submit" className="r-button r-main-button" disabled={busy}>
          {busy ? "正在查询…" : "查看进展"}
        </button>
      </form>
      <p className="r-quiet">查询码丢失后无法补发，但不影响办理。如需了解进展，请联系社区或拨打 12345。</p>
      <button type="button" className="r-button" onClick={() => go({ at: "home" }, "instead")}>
        返回首页
      </button>
    </Screen>
  );
}
