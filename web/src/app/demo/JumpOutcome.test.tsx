import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, test } from "vitest";
import type { RemindedCase } from "../../api/types";
import { JumpOutcome } from "./JumpOutcome";

test("the total of reminders is the sum of what the rows show", () => {
  const cases = [2, 1, 0, 0, 0, 0, 3, 1].map(
    (reminders, i): RemindedCase => ({ case: String(i), title: "办件", rung: "red", who: "钱二", reminders }),
  );
  const page = renderToStaticMarkup(
    <MemoryRouter>
      <JumpOutcome days={1} cases={cases} />
    </MemoryRouter>,
  );
  expect(page.match(/\d+ 次/g)).toEqual(["7 次", "2 次", "1 次", "4 次"]);
});
