import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { CodeScreen } from "./CodeScreen";

test("no other code can be typed while one is being opened", () => {
  const render = (busy: boolean) => renderToStaticMarkup(<CodeScreen code="" busy={busy} onOpen={() => {}} />);
  expect(render(true)).toMatch(/<input[^>]* readonly/i);
  expect(render(false)).not.toMatch(/readonly/i);
});
