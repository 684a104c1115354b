import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import type { Deadline, Task } from "../../api/types";
import { MissedDeadlines } from "./MissedDeadlines";

const missed = { day: "2026-09-10", due: "2026-09-10T16:00:00Z" };
const show = (tasks: Partial<Task>[], deadlines: Partial<Deadline>[]) =>
  renderToStaticMarkup(<MissedDeadlines detail={{ tasks: tasks as Task[], deadlines: deadlines as Deadline[] }} />);

test("lists each missed deadline once, with who held the task", () => {
  const page = show(
    [{ id: "1", title: "形式审查", clock: "acceptance", missed: { ...missed, by: "准入办" } }],
    [
      { clock: "acceptance", title: "受理时限", missed },
      { clock: "total", title: "全程时限", missed },
    ],
  );
  expect(page).toMatch(/曾超期 2 项.*全程时限：.*9月10日.*形式审查：.*当时由 准入办 承办/);
});

test("shows nothing for a timely case", () => {
  expect(show([{ id: "1", title: "形式审查" }], [{ clock: "total" }])).toBe("");
});

test("a task that was paused after its deadline is still late", () => {
  expect(show([{ id: "1", title: "形式审查", paused: true, card: "red", missed }], [])).toContain(">已超期 1 项<");
});
