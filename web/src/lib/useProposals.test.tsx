import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { type Proposals, typingOf } from "./typing";
import { useProposals, useTyping } from "./useTyping";

function isBehind(shown: Proposals, proposed: Proposals) {
  let result: unknown;
  function Form() {
    const start = () => ({ ...typingOf({}), proposed: shown });
    const state = useTyping({ subject: "t1", today: "2026-11-17", start });
    result = useProposals(state, { data: { proposed }, isPlaceholderData: false });
    return null;
  }
  renderToStaticMarkup(<Form />);
  return result;
}

it("tells that a check has answered with proposals that the form does not show yet", () => {
  expect(isBehind({ from: "2026-11-17" }, { from: "2026-11-16" })).toBe(true);
  expect(isBehind({ from: "2026-11-16" }, { from: "2026-11-16" })).toBe(false);
});
